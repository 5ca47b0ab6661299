package org.hito.document;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.platform.problem.ProblemException;
import org.hito.testing.AtDepth;
import org.hito.testing.ChildJvm;
import org.hito.testing.Depth;
import org.hito.testing.Pdfs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.core.io.FileSystemResource;

/** Checks the largest structures that fit into an upload, in a JVM with half of a 256 MB heap. */
@AtDepth(Depth.CI)
class EvidenceHeapTest {

    @TempDir
    Path folder;

    @Test
    void largeStructuresAreCheckedOrRefusedInASmallHeap() throws Exception {
        String tag = "<</S/TD/P 3 0 R/Pg 3 0 R/K[1 2 3]/A<</O/Table>>>>";
        String emptyArrays = "[" + "[]".repeat(9_000_000) + "]";
        write("tagged.pdf", Pdfs.page("", "", copies(200_000, tag)));
        write("objects.pdf", Pdfs.page("", "", copies(400_000, "0")));
        write("dense.pdf", Pdfs.page("", "/A" + emptyArrays));
        write("dense-trailer.pdf", ("%PDF-1.4\ntrailer<</A" + emptyArrays + ">>\n%%EOF").getBytes(ISO_8859_1));
        write("string.pdf", Pdfs.page("", "/A(" + "a".repeat(19_000_000) + ")"));
        String hugeRows = "/Type/ObjStm/N 1/First 4/DecodeParms<</Predictor 12/Columns 268000000>>";
        write("predictor.pdf", withoutTable(Pdfs.deflated(hugeRows, new byte[9])));
        write("bomb.pdf", withoutTable(Pdfs.deflated("/Type/ObjStm/N 1/First 4", new byte[100 << 20])));
        write("directory.zip", ("PK\3\4" + ("PK\1\2" + "\0".repeat(42)).repeat(400_000)).getBytes(ISO_8859_1));
        write("rows.xml", ("<rows>" + "<b c='1'>2</b>".repeat(1_400_000) + "</rows>").getBytes(ISO_8859_1));
        String scan = Base64.getMimeEncoder().encodeToString(Pdfs.page("", "", Pdfs.stream("", "x".repeat(14 << 20))));
        write(
                "scan.eml",
                ("From: a@example.org\nContent-Type: application/pdf\nContent-Transfer-Encoding: base64\n\n" + scan)
                        .getBytes(ISO_8859_1));

        List<String> options = List.of("-Xmx128m", "-XX:+ExitOnOutOfMemoryError");
        try (ChildJvm jvm = ChildJvm.start(options, EvidenceHeapTest.class, folder.toString())) {
            assertThat(jvm.awaitEnd())
                    .contains(
                            "tagged.pdf accepted",
                            "objects.pdf problem.file-complex",
                            "dense.pdf problem.file-complex",
                            "dense-trailer.pdf problem.file-complex",
                            "string.pdf accepted",
                            "predictor.pdf accepted",
                            "bomb.pdf problem.file-complex",
                            "directory.zip problem.file-too-many-inside",
                            "rows.xml accepted",
                            "scan.eml accepted");
        }
    }

    public static void main(String[] args) throws IOException {
        FileCheck check = new FileCheck(Duration.ofMinutes(10));
        try (Stream<Path> files = Files.list(Path.of(args[0]))) {
            System.out.println(files.sorted().map(it -> verdict(check, it)).collect(Collectors.joining("\n")));
        }
    }

    private static String verdict(FileCheck check, Path file) {
        String name = file.getFileName().toString();
        try {
            check.accept(name, new FileSystemResource(file));
            return name + " accepted";
        } catch (ProblemException rejected) {
            return name + " " + rejected.messageKey();
        }
    }

    /** PDFBox then reads every object stream to find the objects. */
    private static byte[] withoutTable(String object) {
        return new String(Pdfs.page("", "", object), ISO_8859_1)
                .replace("startxref", "")
                .getBytes(ISO_8859_1);
    }

    private static String[] copies(int count, String object) {
        return IntStream.range(0, count).mapToObj(it -> object).toArray(String[]::new);
    }

    private void write(String name, byte[] content) throws IOException {
        Files.write(folder.resolve(name), content);
    }
}
