package org.hito.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Random;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.platform.database.StoredBytes;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.mock.web.MockHttpServletResponse;

class FileDownloadTest {

    private static final int SLICE = 128 << 10;
    private static final String TABLE = "stored_file";

    private static Connection connection;
    private static JdbcClient jdbc;

    private final UUID id = UUID.randomUUID();
    private final MockHttpServletResponse response = new MockHttpServletResponse();

    @BeforeAll
    static void createTable() throws SQLException {
        connection = TestPostgres.empty().asOwner();
        jdbc = JdbcClient.create(new SingleConnectionDataSource(connection, true));
        jdbc.sql("CREATE TABLE stored_file (id uuid PRIMARY KEY, content bytea)")
                .update();
    }

    @AfterAll
    static void disconnect() throws SQLException {
        connection.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, SLICE - 1, SLICE, SLICE + 1, 2 * SLICE, 3 * SLICE + 7})
    void aFileOfAnyLengthArrivesComplete(int length) throws IOException {
        byte[] content = store(length);

        download(content).send(response);

        assertThat(response.getContentAsByteArray()).isEqualTo(content);
        assertThat(response.getContentLength()).isEqualTo(length);
        assertThat(response.getHeader("Content-Disposition")).startsWith("attachment");
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 3 * SLICE})
    void noByteOfAChangedFileIsSent(int length) {
        byte[] content = store(length);
        flipByte(length - 1);

        assertThatThrownBy(() -> download(content).send(response)).isInstanceOf(FileChangedException.class);

        assertThat(response.getContentAsByteArray()).isEmpty();
        assertThat(response.getHeaderNames()).isEmpty();
    }

    @Test
    void aFileThatChangesDuringTheDownloadNeverArrivesComplete() throws IOException {
        byte[] content = store(3 * SLICE);
        StoredBytes stored = StoredBytes.of(jdbc, TABLE, id);
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        assertThat(stored.sha256()).isEqualTo(DigestUtils.sha256Hex(content));
        flipByte(SLICE + 1);

        assertThat(stored.writeVerified(DigestUtils.sha256Hex(content), received))
                .isFalse();

        assertThat(received.size()).isLessThan(content.length);
    }

    private FileDownload download(byte[] uploaded) {
        return new FileDownload(
                "a.pdf", "application/pdf", DigestUtils.sha256Hex(uploaded), StoredBytes.of(jdbc, TABLE, id));
    }

    private byte[] store(int length) {
        byte[] content = new byte[length];
        new Random(length).nextBytes(content);
        jdbc.sql("INSERT INTO stored_file VALUES (?, ?)").params(id, content).update();
        return content;
    }

    private void flipByte(int at) {
        jdbc.sql("UPDATE stored_file SET content = set_byte(content, ?, 255 - get_byte(content, ?)) WHERE id = ?")
                .params(at, at, id)
                .update();
    }
}
