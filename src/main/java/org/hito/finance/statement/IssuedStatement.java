package org.hito.finance.statement;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A financial statement that was issued to a funder. Its files are stored unchanged.
 *
 * @param number counts the statements of all funders
 * @param organisation the funder, or the organisation that it was merged into
 * @param firstDay null if the period starts at the beginning
 * @param initiatives those whose money it shows
 * @param chosen the contributions to which it is limited; empty for all
 * @param person who issued it
 */
public record IssuedStatement(
        UUID id,
        int number,
        UUID organisation,
        @Nullable LocalDate firstDay,
        LocalDate lastDay,
        List<UUID> initiatives,
        List<UUID> chosen,
        String pdfSha256,
        String xlsxSha256,
        String jsonSha256,
        UUID person,
        Instant at,
        boolean annulled) {

    /** The name of the record type, also for annulments. */
    public static final String TYPE = "statement";

    public String sha256(StatementFormat format) {
        return switch (format) {
            case PDF -> pdfSha256;
            case XLSX -> xlsxSha256;
            case JSON -> jsonSha256;
        };
    }

    /** The page that lists it. */
    public String page() {
        return "/actors/" + organisation + "/statement";
    }
}
