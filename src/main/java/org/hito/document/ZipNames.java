package org.hito.document;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.hito.platform.file.OfficeFileValidator;
import org.hito.platform.file.WrongFileType;
import org.hito.platform.file.ZipDirectory;
import org.hito.platform.problem.TooLarge;
import org.springframework.core.io.FileSystemResource;

/** The names in the directory of an uploaded ZIP archive. Nothing is unpacked. */
record ZipNames(String archive, List<String> names) {

    private static final Set<String> PROGRAMS = Set.of(
            "exe", "com", "scr", "pif", "cpl", "dll", "msi", "jar", "apk", "lnk", "reg", "hta", "bat", "cmd", "ps1",
            "vbs", "vbe", "js", "jse", "wsf", "sh", "command");

    /** The encoding of names that are not marked as UTF-8. */
    private static final Charset LEGACY_NAMES = Charset.forName("IBM437");

    private static final int MAX_SHOWN = 100;

    /** Throws if the archive is damaged, empty, too large or needs a password. */
    static ZipNames read(String archive, Path file) throws IOException {
        if (ZipDirectory.isHuge(new FileSystemResource(file))) {
            throw new TooLarge("problem.file-too-many-inside", archive, ZipDirectory.MAX_ENTRIES);
        }
        try (ZipFile zip =
                ZipFile.builder().setPath(file).setCharset(LEGACY_NAMES).get()) {
            List<ZipArchiveEntry> entries = Collections.list(zip.getEntries());
            if (entries.isEmpty()) {
                throw new WrongFileType(OfficeFileValidator.OTHER, archive);
            }
            if (entries.stream().anyMatch(it -> it.getGeneralPurposeBit().usesEncryption())) {
                throw new WrongFileType(OfficeFileValidator.LOCKED, archive);
            }
            return new ZipNames(
                    archive, entries.stream().map(ZipArchiveEntry::getName).toList());
        } catch (IOException | IllegalArgumentException broken) {
            throw new WrongFileType(OfficeFileValidator.OTHER, archive);
        }
    }

    /** The office type whose folder the archive has, or else a plain ZIP. */
    FileType type() {
        return Arrays.stream(FileType.values())
                .filter(it -> it.main != null
                        && names.contains(OfficeFileValidator.CONTENT_TYPES)
                        && hasFolder(it.main.split("/", 2)[0]))
                .findFirst()
                .orElse(FileType.ZIP);
    }

    private boolean hasFolder(String folder) {
        return names.stream().anyMatch(it -> it.startsWith(folder + "/"));
    }

    void requireNoProgram() {
        for (String name : names) {
            // Windows drops the dots and spaces at the end of a name.
            String extension = FileType.extension(name.replaceFirst("(?<![. ])[. ]++$", ""));
            if (name.contains(".") && PROGRAMS.contains(extension)) {
                throw new WrongFileType("problem.file-program", label(name));
            }
            if (name.contains(".") && FileType.WITH_MACROS.contains(extension)) {
                throw new WrongFileType(OfficeFileValidator.MACROS, label(name));
            }
        }
    }

    private String label(String name) {
        String end = name.substring(Math.max(0, name.length() - MAX_SHOWN));
        return archive + " › " + end.replaceAll("[\\p{Cntrl}\\p{Cf}]", "_");
    }
}
