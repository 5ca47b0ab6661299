package org.hito.spreadsheet.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.hito.platform.file.OfficeFileValidator;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** Finds the parts of an XLSX file. Their names are not case-sensitive, and the workbook part may have any name. */
final class ExcelPackage {

    private static final int HEAD = 16_384;
    private static final Pattern RELATIONSHIP = Pattern.compile("<[^<>]*/officeDocument[\"'][^<>]*>");
    private static final Pattern TARGET = Pattern.compile("\\sTarget\\s*=\\s*[\"']([^\"']*)");
    private static final Pattern WORKBOOK = Pattern.compile("<(\\w+:)?workbook[\\s>]");

    private ExcelPackage() {}

    /** The exact name of the workbook part; empty if the archive is no workbook. */
    static Optional<String> workbook(ZipFile zip) throws IOException {
        Matcher relationship = RELATIONSHIP.matcher(head(zip, entry(zip, "_rels/.rels")));
        Matcher target = TARGET.matcher(relationship.find() ? relationship.group() : "");
        ZipArchiveEntry named = target.find() ? entry(zip, resolve("", target.group(1))) : null;
        return Optional.ofNullable(
                        WORKBOOK.matcher(head(zip, named)).find() ? named : entry(zip, OfficeFileValidator.WORKBOOK))
                .map(ZipArchiveEntry::getName);
    }

    static @Nullable ZipArchiveEntry entry(ZipFile zip, String path) {
        ZipArchiveEntry exact = zip.getEntry(path);
        return exact != null
                ? exact
                : Collections.list(zip.getEntries()).stream()
                        .filter(it -> it.getName().equalsIgnoreCase(path))
                        .findFirst()
                        .orElse(null);
    }

    /** The path of the part that another one refers to. */
    static String resolve(String source, String target) {
        return StringUtils.cleanPath(target.startsWith("/") ? target.substring(1) : folder(source) + target);
    }

    static String relationships(String part) {
        return folder(part) + "_rels/" + part.substring(folder(part).length()) + ".rels";
    }

    private static String folder(String part) {
        return part.substring(0, part.lastIndexOf('/') + 1);
    }

    private static String head(ZipFile zip, @Nullable ZipArchiveEntry entry) throws IOException {
        if (entry == null) {
            return "";
        }
        try (InputStream in = zip.getInputStream(entry)) {
            return new String(in.readNBytes(HEAD), StandardCharsets.UTF_8);
        }
    }
}
