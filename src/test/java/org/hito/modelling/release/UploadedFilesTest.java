package org.hito.modelling.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.hito.workflow.engine.ShippedModels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UploadedFilesTest {

    private static final String MODEL = "bpmn/creation/phase-strategy.bpmn";
    private static final byte[] CONTENT = "content".getBytes(UTF_8);

    private final UploadedFiles upload = new UploadedFiles(Set.of(MODEL), "project");

    @ParameterizedTest
    @ValueSource(
            strings = {
                MODEL,
                "./" + MODEL,
                "Mis modelos/v2/" + MODEL,
                "bpmn/" + MODEL,
                "bpmn\\creation\\phase-strategy.bpmn",
                "BPMN/Creation/Phase-Strategy.BPMN"
            })
    void findsAModelHoweverTheFolderWasZipped(String path) {
        upload.add(
                "models.zip",
                zip(path, "bpmn/", "__MACOSX/bpmn/._a.bpmn", "forms/.DS_Store", "Thumbs.db", "README.MD"));

        assertThat(upload.files()).containsOnlyKeys(MODEL).containsEntry(MODEL, CONTENT);
    }

    @Test
    void readsNamesInTheEncodingOfWindows() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes, Charset.forName("IBM850"))) {
            zip.putNextEntry(new ZipEntry("Cámara/" + MODEL));
        }

        upload.add("models.zip", bytes.toByteArray());

        assertThat(upload.files()).containsOnlyKeys(MODEL);
    }

    @Test
    void namesSingleFilesAfterTheirIds() {
        upload.add("diagram_1 (2).bpmn", ShippedModels.files().get(MODEL));
        upload.add("Revisión.form", "{\"id\":\"Form_0legal\"}".getBytes(UTF_8));
        upload.add("broken.form", CONTENT);
        upload.add("Forms_en.properties", CONTENT);

        assertThat(upload.files())
                .containsOnlyKeys(
                        MODEL,
                        "forms/project/Form_0legal.form",
                        "forms/project/broken.form",
                        "i18n/forms_en.properties");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "../" + MODEL,
                "bpmn/creation/run.sh",
                "i18n/other.properties",
                "forms/creation/a b.form",
                "inner.zip"
            })
    void rejectsAFileThatHitoWouldNotRead(String path) {
        assertRejected(zip(path), "file-name");
    }

    @Test
    void rejectsTwoCopiesOfOneFile() {
        assertRejected(zip("old/" + MODEL, "new/" + MODEL), "file-twice");
    }

    @Test
    void rejectsATruncatedArchive() {
        assertRejected(Arrays.copyOf(zip(MODEL), 80), "archive");
    }

    @ParameterizedTest
    @CsvSource({"501, 1, too-many", "1, 1048577, file-too-large", "11, 1048576, too-large"})
    void enforcesTheLimits(int count, int size, String problem) {
        Map<String, byte[]> files = IntStream.range(0, count)
                .boxed()
                .collect(Collectors.toMap(it -> "forms/creation/f" + it + ".form", it -> new byte[size]));

        assertRejected(ReleaseArchive.write(files), problem);
    }

    private void assertRejected(byte[] archive, String problem) {
        assertThatThrownBy(() -> upload.add("models.zip", archive)).hasMessage("problem.model-release-" + problem);
    }

    private static byte[] zip(String... names) {
        return ReleaseArchive.write(Stream.of(names).collect(Collectors.toMap(it -> it, it -> CONTENT)));
    }

    @Test
    void aLooseFormJoinsTheProcessThatUsesIt() {
        upload.add("legal.form", "{\"id\":\"legal\"}".getBytes(UTF_8));
        upload.add(MODEL, "<userTask camunda:formRef=\"legal\"/>".getBytes(UTF_8));

        upload.placeLooseForms();

        assertThat(upload.files()).containsOnlyKeys(MODEL, "forms/creation/legal.form");
    }
}
