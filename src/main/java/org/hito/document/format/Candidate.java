package org.hito.document.format;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.hito.platform.file.OfficeFileValidator;
import org.hito.platform.file.WrongFileType;
import org.hito.platform.problem.TooLarge;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.InputStreamSource;
import org.springframework.util.StringUtils;

/**
 * An uploaded file, or a file inside one, that is being checked.
 *
 * @param name without folders; it may be empty for a file inside another
 * @param label its name in messages, such as "invoice.zip › invoice.pdf"
 * @param depth how many files contain it
 */
public record Candidate(String name, String label, InputStreamSource content, int depth, Inspection inspection) {

    /** The text of the harmless file with which virus scanners are tested. */
    public static final String TEST_VIRUS = "EICAR-STANDARD-ANTIVIRUS-TEST-FILE";

    private static final int MAX_LABEL = 100;

    /** A file of this size can make a parser buffer several megabytes. */
    private static final long LARGE = 2L << 20;

    /** The check that every file inside another must pass. */
    public interface Check {
        void require(Candidate file) throws IOException;
    }

    public static Candidate uploaded(String name, InputStreamSource content, Inspection inspection) {
        return new Candidate(name, name, content, 0, inspection);
    }

    /** Unpacks a file inside this one. */
    Candidate unpack(String path, Inspection.Decoder decoder) throws IOException {
        return inside(path, new FileSystemResource(inspection.unpack(labelOf(path), decoder)));
    }

    /** A file inside this one, whose path must not lead to a parent folder. */
    Candidate inside(String path, InputStreamSource unpacked) {
        inspection.requireDepth(depth + 1);
        List<String> steps = Arrays.asList(path.split("[/\\\\]", -1));
        if (steps.stream().anyMatch(it -> it.strip().equals(".."))) {
            throw unsafePath(path);
        }
        return new Candidate(steps.getLast().strip(), labelOf(path), unpacked, depth + 1, inspection);
    }

    /** Checks this file, and again under its second name if that has another extension. */
    void requireAlsoAs(Candidate alias, Check check) throws IOException {
        check.require(this);
        if (!alias.extension().equals(extension())) {
            check.require(alias);
        }
    }

    /** In lower case; empty if the name has no dot. */
    String extension() {
        return Objects.toString(StringUtils.getFilenameExtension(name), "").toLowerCase(Locale.ROOT);
    }

    String labelOf(String path) {
        String end = path.substring(Math.max(0, path.length() - MAX_LABEL));
        return end.isBlank() ? label : label + " › " + end.replaceAll("[\\p{Cntrl}\\p{Cf}]", "_");
    }

    /** The content as a file, for parsers that need random access. */
    Path file() throws IOException {
        if (content instanceof FileSystemResource unpacked) {
            return unpacked.getFile().toPath();
        }
        Path copy = inspection.newFile();
        try (InputStream in = content.getInputStream()) {
            Files.copy(in, copy);
        }
        return copy;
    }

    /** The content as a file, for parsers that may buffer a long line, value or comment. */
    Path fileToBuffer() throws IOException {
        Path file = file();
        if (Files.size(file) > LARGE) {
            inspection.reserveMemory();
        }
        return file;
    }

    boolean startsWith(byte[] signature) throws IOException {
        try (InputStream in = content.getInputStream()) {
            return Arrays.equals(in.readNBytes(signature.length), signature);
        }
    }

    boolean isEmpty() throws IOException {
        try (InputStream in = content.getInputStream()) {
            return in.read() < 0;
        }
    }

    public WrongFileType refused(String messageKey) {
        return new WrongFileType(messageKey, label);
    }

    public WrongFileType damaged() {
        return refused(OfficeFileValidator.OTHER);
    }

    WrongFileType unsafePath(String path) {
        return new WrongFileType("problem.file-path", labelOf(path));
    }

    TooLarge tooComplex() {
        return new TooLarge("problem.file-complex", label);
    }
}
