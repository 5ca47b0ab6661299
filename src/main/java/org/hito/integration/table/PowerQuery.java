package org.hito.integration.table;

import java.util.Locale;
import java.util.stream.Collectors;
import org.hito.audit.record.LiveColumn;

/**
 * Generates the Power Query (M) script with which Excel or Power BI loads one of Hito's live tables with the right column
 * types, whatever the computer's regional settings.
 */
public final class PowerQuery {

    /** {@code Unescape} removes the apostrophe that guards against formulas. Excel never calculates a value that a query has loaded. */
    private static final String QUERY = """
            let
                Source = Web.Contents("%s",
                    [RelativePath = "%s.csv", Headers = [#"Accept-Language" = "%s"]]),
                Rows = Table.PromoteHeaders(
                    Csv.Document(Source, [Delimiter = ",", Encoding = 65001, QuoteStyle = QuoteStyle.Csv])),
                Unescape = (cell) =>
                    if cell = "" then null
                    else if Text.StartsWith(cell, "'")
                        and List.Contains({"=", "+", "-", "@", "#(tab)", "#(cr)"}, Text.Start(Text.TrimStart(cell, "'"), 1))
                    then Text.Range(cell, 1)
                    else cell,
                Typed = Table.TransformColumnTypes(Table.TransformColumns(Rows, {}, Unescape), {
            %s
                }, "en-US")
            in
                Typed""";

    private PowerQuery() {}

    public static String of(TableDescription table, String baseUrl, Locale language) {
        String types = table.columns().stream()
                .map(it -> "        {\"%s\", %s}".formatted(it.name(), type(it.type())))
                .collect(Collectors.joining(",\n"));
        return QUERY.formatted(baseUrl, table.name(), language.getLanguage(), types);
    }

    private static String type(LiveColumn.Type type) {
        return switch (type) {
            case TEXT -> "type text";
            case INTEGER -> "Int64.Type";
            case DECIMAL -> "type number";
            case BOOLEAN -> "type logical";
            case DATE -> "type date";
            case DATETIME -> "type datetimezone";
        };
    }
}
