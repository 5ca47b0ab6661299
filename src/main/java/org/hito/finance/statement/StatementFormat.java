package org.hito.finance.statement;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The file formats in which a funder's financial statement is issued. */
public enum StatementFormat {
    PDF("application/pdf"),
    XLSX("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"),
    JSON("application/json");

    private final String mediaType;

    StatementFormat(String mediaType) {
        this.mediaType = mediaType;
    }

    public static Optional<StatementFormat> ofExtension(String extension) {
        return Stream.of(values())
                .filter(it -> it.extension().equals(extension))
                .findFirst();
    }

    public String extension() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String mediaType() {
        return mediaType;
    }
}
