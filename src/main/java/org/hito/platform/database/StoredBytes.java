package org.hito.platform.database;

import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * The {@code content} column of one row, read in slices so that memory use does not depend on its size. Each slice is a query of
 * its own: outside a transaction, a slow client holds no database connection. The column should be {@code STORAGE EXTERNAL}, which
 * lets PostgreSQL read a slice without reading the bytes before it.
 */
public final class StoredBytes {

    private static final int SLICE = 128 << 10;

    private final JdbcClient jdbc;
    private final String table;
    private final UUID id;
    private final int length;
    private final byte[] first;

    private StoredBytes(JdbcClient jdbc, String table, UUID id, int length, byte[] first) {
        this.jdbc = jdbc;
        this.table = table;
        this.id = id;
        this.length = length;
        this.first = first;
    }

    /** @param table becomes part of the SQL, so it must be a constant */
    public static StoredBytes of(JdbcClient jdbc, String table, UUID id) {
        return jdbc.sql("SELECT octet_length(content), substring(content FROM 1 FOR ?) FROM " + table + " WHERE id = ?")
                .params(SLICE, id)
                .query((row, n) -> new StoredBytes(jdbc, table, id, row.getInt(1), row.getBytes(2)))
                .single();
    }

    public int length() {
        return length;
    }

    /** SHA-256 (hex) of the stored content. The database computes it for content of more than one slice. */
    public String sha256() {
        if (first.length == length) {
            return DigestUtils.sha256Hex(first);
        }
        return jdbc.sql("SELECT encode(sha256(content), 'hex') FROM " + table + " WHERE id = ?")
                .param(id)
                .query((row, n) -> row.getString(1))
                .single();
    }

    public void writeTo(OutputStream out) throws IOException {
        out.write(writeAllButLast(out));
    }

    /**
     * Writes the content, but the last slice only if everything that was read has this hash. A receiver therefore never gets a
     * complete copy of content that changed between two slices.
     *
     * @return whether the content was written completely
     */
    public boolean writeVerified(String sha256, OutputStream out) throws IOException {
        MessageDigest digest = DigestUtils.getSha256Digest();
        byte[] last = writeAllButLast(new DigestOutputStream(out, digest));
        if (!HexFormat.of().formatHex(digest.digest(last)).equals(sha256)) {
            return false;
        }
        out.write(last);
        return true;
    }

    /** Returns the last slice. */
    private byte[] writeAllButLast(OutputStream out) throws IOException {
        byte[] slice = first;
        for (int offset = SLICE; offset < length; offset += SLICE) {
            out.write(slice);
            slice = slice(offset);
        }
        return slice;
    }

    private byte[] slice(int offset) {
        return jdbc.sql("SELECT substring(content FROM ? FOR ?) FROM " + table + " WHERE id = ?")
                .params(offset + 1, Math.min(SLICE, length - offset), id)
                .query((row, n) -> row.getBytes(1))
                .single();
    }
}
