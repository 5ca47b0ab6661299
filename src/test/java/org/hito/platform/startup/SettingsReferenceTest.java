package org.hito.platform.startup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.GeneratedDocs;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.FileSystemResource;

/**
 * Generates the table in {@code src/docs/reference/settings.md}. A setting is described where it is declared: by the {@code @param} of its
 * {@code @ConfigurationProperties} record, or by the comment above its name in {@value KnownSettings#LIST}.
 */
class SettingsReferenceTest {

    private static final Pattern PREFIX = Pattern.compile("@ConfigurationProperties\\(\"(hito[^\"]*)\"\\)");
    private static final Pattern PARAM = Pattern.compile("(?s)@param (\\w+) (.*?)(?=@param|\\*/)");
    private static final Pattern LISTED = Pattern.compile("(?m)((?:^# .*\n)+)(hito\\.\\S+)");
    private static final List<String> TEST_ONLY = List.of("hito.bench.*", "hito.test.*");

    private record Setting(String name, String defaultValue, String description) {}

    @Test
    void theSettingsReferenceIsCompleteAndUpToDate() throws IOException {
        List<String> sources = sources();
        List<Setting> settings = new ArrayList<>(listed(sources));
        sources.forEach(source -> settings.addAll(ofRecord(source)));
        settings.sort(Comparator.comparing(Setting::name));

        assertThat(settings)
                .extracting(Setting::name)
                .as("describe each setting with @param, or with a comment in " + KnownSettings.LIST)
                .containsExactlyElementsOf(KnownSettingsTest.KNOWN.names().stream()
                        .filter(name -> !KnownSettingsTest.KNOWN.hasGroup(name) && !TEST_ONLY.contains(name))
                        .toList());

        StringBuilder table = new StringBuilder(GeneratedDocs.row("setting", "default", "meaning"));
        table.append("|---|---|---|\n");
        for (Setting it : settings) {
            String defaultValue = it.defaultValue().isEmpty() ? "not set" : "`" + it.defaultValue() + "`";
            table.append(GeneratedDocs.row("`" + it.name() + "`", defaultValue, it.description()));
        }
        GeneratedDocs.assertUpToDate("reference/settings.md", table.toString());
    }

    /** The default of a listed setting comes from application.yaml, or else from its placeholder in the code. */
    private static List<Setting> listed(List<String> sources) throws IOException {
        PropertySource<?> yaml = new YamlPropertySourceLoader()
                .load("defaults", new FileSystemResource("src/main/resources/application.yaml"))
                .get(0);
        return LISTED.matcher(Files.readString(Path.of("src/main/resources", KnownSettings.LIST)))
                .results()
                .map(match -> {
                    String name = match.group(2);
                    String defaultValue = Optional.ofNullable(yaml.getProperty(name))
                            .map(Object::toString)
                            .orElseGet(() -> placeholderDefault(name, sources));
                    return new Setting(
                            name, defaultValue, oneLine(match.group(1).replaceAll("(?m)^# ", "")));
                })
                .toList();
    }

    private static String placeholderDefault(String name, List<String> sources) {
        Pattern placeholder = Pattern.compile(Pattern.quote("${" + name + ":") + "([^#}]*)}");
        return sources.stream()
                .flatMap(source -> placeholder.matcher(source).results())
                .map(match -> match.group(1))
                .findFirst()
                .orElse("");
    }

    private static List<Setting> ofRecord(String source) {
        Matcher prefix = PREFIX.matcher(source);
        if (!prefix.find()) {
            return List.of();
        }
        return PARAM.matcher(source.substring(0, prefix.start()))
                .results()
                .map(param -> {
                    Matcher declared = Pattern.compile(
                                    "@DefaultValue\\(\"([^\"]*)\"\\)\\s+\\S+\\s+" + param.group(1) + "\\b")
                            .matcher(source);
                    return new Setting(
                            prefix.group(1) + "." + DataObjectPropertyName.toDashedForm(param.group(1)),
                            declared.find() ? declared.group(1) : "",
                            sentence(param.group(2)));
                })
                .toList();
    }

    private static String sentence(String javadoc) {
        String text = oneLine(javadoc.replaceAll("\n\\s*\\*", " ")).replaceAll("\\{@code ([^}]*)}", "`$1`");
        return Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\s+", " ").strip();
    }

    private static List<String> sources() throws IOException {
        List<String> sources = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                sources.add(Files.readString(file));
            }
        }
        return sources;
    }
}
