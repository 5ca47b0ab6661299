package org.hito.dashboard.help;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Component;

/** The topics of the help. Those of a language are read and rendered once, when somebody first needs them. */
@Component
public class HelpTopics {

    private final Map<String, List<HelpTopic>> bySuffix = new ConcurrentHashMap<>();

    /** In the order of the guides and their topics. */
    public List<HelpTopic> all(Locale locale) {
        return bySuffix.computeIfAbsent(locale.getLanguage().equals("en") ? "_en" : "", HelpTopics::read);
    }

    public List<HelpTopic> of(Guide guide, Locale locale) {
        return all(locale).stream().filter(it -> it.guide() == guide).toList();
    }

    private static List<HelpTopic> read(String suffix) {
        return Stream.of(Guide.values())
                .flatMap(guide ->
                        guide.topics().stream().map(id -> HelpTopic.parse(guide, id, markdown(guide, id + suffix))))
                .toList();
    }

    static String markdown(Guide guide, String fileName) {
        try {
            return new ClassPathResource("i18n/help/%s/%s.md".formatted(guide.slug(), fileName))
                    .getContentAsString(UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
