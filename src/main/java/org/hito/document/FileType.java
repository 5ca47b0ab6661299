package org.hito.document;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.hito.platform.file.OfficeFileValidator;
import org.jspecify.annotations.Nullable;

/** The file types allowed as evidence, by extension. The content must match the type. */
enum FileType {
    PDF("application/pdf", null, "pdf"),
    PNG("image/png", null, "png"),
    JPEG("image/jpeg", null, "jpg", "jpeg", "jfif"),
    WEBP("image/webp", null, "webp"),
    HEIC("image/heic", null, "heic", "heif"),
    DOCX("application/vnd.openxmlformats-officedocument.wordprocessingml.document", "word/document.xml", "docx"),
    XLSX("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", OfficeFileValidator.WORKBOOK, "xlsx"),
    PPTX("application/vnd.openxmlformats-officedocument.presentationml.presentation", "ppt/presentation.xml", "pptx"),
    ODT("application/vnd.oasis.opendocument.text", OfficeFileValidator.OPEN_DOCUMENT, "odt"),
    ODS("application/vnd.oasis.opendocument.spreadsheet", OfficeFileValidator.OPEN_DOCUMENT, "ods"),
    ODP("application/vnd.oasis.opendocument.presentation", OfficeFileValidator.OPEN_DOCUMENT, "odp"),
    CSV("text/csv", null, "csv"),
    TEXT("text/plain", null, "txt"),
    XML("application/xml", null, "xml"),
    ZIP("application/zip", null, "zip"),
    MAIL("message/rfc822", null, "eml");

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

    /** Text that an office file of this type stores uncompressed: its media type or the name of its main part. */
    Optional<String> marker() {
        return Optional.ofNullable(OfficeFileValidator.OPEN_DOCUMENT.equals(main) ? mediaType : main);
    }

    boolean image() {
        return mediaType.startsWith("image/");
    }
}
