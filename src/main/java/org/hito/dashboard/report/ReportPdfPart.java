package org.hito.dashboard.report;

import java.util.List;
import java.util.stream.Stream;
import org.hito.dashboard.report.AchievementRows.Headline;
import org.jspecify.annotations.Nullable;

/**
 * A part of the PDF below one heading: the executive summary, an initiative or the regional goals.
 *
 * @param status null unless the part is about one initiative
 * @param remark says why headline numbers are missing
 */
record ReportPdfPart(
        String name,
        ReportTable.@Nullable Cell status,
        String note,
        List<Headline> headlines,
        String remark,
        @Nullable Quote comment,
        List<Block> blocks) {

    public record Quote(List<String> paragraphs, String byline) {}

    /** A table, and the charts that follow it. */
    public record Block(ReportTable table, List<Chart> charts) {}

    /** @param scale the labels of the vertical axis, from the top */
    public record Chart(
            String image, List<String> scale, String first, String last, boolean newBaseline, ReportTable table) {}

    static ReportPdfPart of(String name, List<Headline> headlines, String remark, List<ReportTable> tables) {
        return new ReportPdfPart(
                name,
                null,
                "",
                headlines,
                remark,
                null,
                tables.stream().map(it -> new Block(it, List.of())).toList());
    }

    ReportPdfPart leadingWith(@Nullable Quote quote, List<Block> first) {
        return new ReportPdfPart(
                name,
                status,
                note,
                headlines,
                remark,
                quote,
                Stream.concat(first.stream(), blocks.stream()).toList());
    }
}
