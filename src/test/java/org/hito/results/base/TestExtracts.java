package org.hito.results.base;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Map;
import java.util.function.Function;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.file.SheetStreamer;
import org.hito.spreadsheet.mapping.Answers;
import org.springframework.context.support.ResourceBundleMessageSource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.Resource;

/** A test helper that parses mercantile register extracts without a Spring context. */
final class TestExtracts {

    static final LocalDate DAY = LocalDate.of(2026, 12, 1);

    private static final ResourceBundleMessageSource TEXTS = new ResourceBundleMessageSource();

    static {
        TEXTS.setBasename("i18n/results");
        TEXTS.setDefaultEncoding("UTF-8");
        TEXTS.setFallbackToSystemLocale(false);
    }

    private TestExtracts() {}

    static <T> T read(String csv, Map<String, String> answers, Function<ExtractInterpreter, T> result) {
        return read(new ByteArrayResource(csv.getBytes(StandardCharsets.UTF_8)), answers, result);
    }

    static <T> T read(Resource file, Map<String, String> answers, Function<ExtractInterpreter, T> result) {
        try (ExtractFile extract = new ExtractFile(new ExtractHeadings(TEXTS), percent -> {})) {
            new SheetStreamer(new SheetReader()).read("extract", file, extract);
            return result.apply(new ExtractInterpreter(extract, new Answers(answers)));
        }
    }
}
