package org.hito.document.format;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.archivers.zip.ZipMethod;
import org.hito.platform.file.OfficeFileValidator;
import org.hito.platform.file.ZipDirectory;

/** Checks every file of a ZIP archive. It reads the central directory, as the programs that unpack archives do. */
public final class ZipCheck {

    private static final byte[] START = {'P', 'K', 3, 4};

    /** The encoding of names that are not marked as UTF-8. */
    private static final Charset NAMES = Charset.forName("IBM437");

    private static final Pattern ABSOLUTE = Pattern.compile("[/\\\\]|[A-Za-z]:");

    /** Windows compresses large files with Deflate64. */
    private static final Set<Integer> METHODS = Set.of(
            ZipMethod.STORED.getCode(),
            ZipMethod.DEFLATED.getCode(),
            ZipMethod.ENHANCED_DEFLATED.getCode(),
            ZipMethod.BZIP2.getCode());

    private static final byte[] APPLE_DOUBLE = HexFormat.of().parseHex("00051607");
    private static final byte[] FINDER_SETTINGS = HexFormat.of().parseHex("0000000142756431");

    private ZipCheck() {}

    public static void require(Candidate archive, Candidate.Check check) throws IOException {
        if (!archive.startsWith(START)) {
            throw archive.damaged();
        }
        if (ZipDirectory.isHuge(archive.content())) {
            throw archive.inspection().tooManyParts();
        }
        ZipFile.Builder reader = ZipFile.builder().setPath(archive.file()).setCharset(NAMES);
        try (ZipFile zip = reader.get()) {
            if (!zip.getEntries().hasMoreElements()) {
                throw archive.damaged();
            }
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                requireEntry(archive, zip, entry, check);
            }
        } catch (IOException | IllegalArgumentException broken) {
            throw archive.damaged();
        }
    }

    private static void requireEntry(Candidate archive, ZipFile zip, ZipArchiveEntry entry, Candidate.Check check)
            throws IOException {
        archive.inspection().countPart();
        // An entry may have a second name in Unicode, and programs differ in which one they use.
        String rawName = new String(entry.getRawName(), StandardCharsets.UTF_8);
        if (entry.isUnixSymlink()
                || ABSOLUTE.matcher(entry.getName()).lookingAt()
                || ABSOLUTE.matcher(rawName).lookingAt()) {
            throw archive.unsafePath(entry.getName());
        }
        if (entry.getGeneralPurposeBit().usesEncryption()) {
            throw archive.refused(OfficeFileValidator.LOCKED);
        }
        if (!METHODS.contains(entry.getMethod())) {
            throw archive.damaged();
        }
        Candidate file = archive.unpack(entry.getName(), out -> copy(zip, entry, out));
        Candidate alias = archive.inside(rawName, file.content());
        if (!file.isEmpty() && !(isMacMetadata(file) && isMacMetadata(alias))) {
            file.requireAlsoAs(alias, check);
        }
    }

    private static void copy(ZipFile zip, ZipArchiveEntry entry, OutputStream out) throws IOException {
        CRC32 checksum = new CRC32();
        try (InputStream in = new CheckedInputStream(zip.getInputStream(entry), checksum)) {
            in.transferTo(out);
        }
        if (checksum.getValue() != entry.getCrc()) {
            throw new IOException("The checksum of an entry is wrong");
        }
    }

    /** macOS adds these hidden files to the archives that it makes. */
    private static boolean isMacMetadata(Candidate file) throws IOException {
        return (file.name().startsWith("._") && file.startsWith(APPLE_DOUBLE))
                || (file.name().equals(".DS_Store") && file.startsWith(FINDER_SETTINGS));
    }
}
