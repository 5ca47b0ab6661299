package org.hito.document;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.hito.platform.file.OfficeFileValidator;
import org.jspecify.annotations.Nullable;

/** The file types allowed as evidence, by extension. The content must match the type. */
enum FileType {
    PDF("application/pdf", null, "pdf"),
    PNG("image/png", null, "png"),
    JPEG("image/jpeg", null, "jpg", "jpeg", "jfif"),
    WEBP("image/webp", null, "webp"),
    HEIC("image/heic", null, "heic", "heif"),
    DOCX(
            "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
            OfficeFileValidator.DOCUMENT,
            "docx"),
    XLSX("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", OfficeFileValidator.WORKBOOK, "xlsx"),
    PPTX(
            "application/vnd.openxmlformats-officedocument.presentationml.presentation",
            OfficeFileValidator.SLIDES,
            "pptx"),
    ODT("application/vnd.oasis.opendocument.text", OfficeFileValidator.OPEN_DOCUMENT, "odt"),
    ODS("application/vnd.oasis.opendocument.spreadsheet", OfficeFileValidator.OPEN_DOCUMENT, "ods"),
    ODP("application/vnd.oasis.opendocument.presentation", OfficeFileValidator.OPEN_DOCUMENT, "odp"),
    CSV("text/csv", null, "csv"),
    TEXT("text/plain", null, "txt"),
    XML("application/xml", null, "xml"),
    ZIP("application/zip", null, "zip"),
    MAIL("message/rfc822", null, "eml");

    /** The extensions of office files with macros. */
    static final Set<String> WITH_MACROS = Set.of("docm", "xlsm", "pptm", "xlsb");

    final String mediaType;

    /** The main part of an office file's ZIP package. */
    final @Nullable String main;

    final List<String> extensions;

    FileType(String mediaType, @Nullable String main, String... extensions) {
        this.mediaType = mediaType;
        this.main = main;
        this.extensions = List.of(extensions);
    }

    static Optional<FileType> ofName(String name) {
        String extension = extension(name);
        return Arrays.stream(values())
                .filter(it -> it.extensions.contains(extension))
                .findFirst();
    }

    /** @param detected a media type from Tika, which has several for HEIC and cannot tell the kinds of Office file apart */
    static Optional<FileType> ofDetected(String detected) {
        String mediaType = switch (detected) {
            case "image/heif", "image/heic-sequence", "image/heif-sequence" -> HEIC.mediaType;
            case "application/x-tika-ooxml" -> ZIP.mediaType;
            case "application/illustrator" -> PDF.mediaType;
            default -> detected;
        };
        return Arrays.stream(values())
                .filter(it -> it.mediaType.equals(mediaType))
                .findFirst();
    }

    static String extension(String name) {
        return name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    }

    /** The end of "Photo 10.32.15" or "Minutes no. 4" is not an extension. */
    static boolean hasExtension(String name) {
        return name.contains(".") && extension(name).matches("\\d*[a-z][a-z\\d]*");
    }

    /** Adds an extension to a name that has none, so that the downloaded file opens. */
    String withExtension(String name) {
        return hasExtension(name) ? name : name + "." + extensions.get(0);
    }

    boolean text() {
        return this == CSV || this == TEXT || this == XML || this == MAIL;
    }

    boolean image() {
        return mediaType.startsWith("image/");
    }
}
