package org.hito.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.hito.audit.AuditEntry;
import org.hito.audit.HistoryEntry;
import org.hito.council.rule.Outcome;
import org.hito.platform.ActingUser;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.MainClasses;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.i18n.LocaleContextHolder;

/** Checks that an audit entry's values are shown as readable text, however they are stored. */
@HitoTest
class AuditEntryFormatterTest {

    private static final List<Locale> LANGUAGES = List.of(Locale.forLanguageTag("es"), Locale.ENGLISH);
    private static final Pattern KEY = Pattern.compile("\"(\\w+)\"");

    @Autowired
    AuditEntryFormatter entryFormatter;

    @Autowired
    AuditValueFormatter valueFormatter;

    @Autowired
    EntryLabels labels;

    @AfterEach
    void forgetTheLanguage() {
        LocaleContextHolder.resetLocaleContext();
    }

    @Test
    void booleansConstantsAndAmountsAreFormattedForReading() {
        assertThat(values(
                        "project.screened",
                        Map.of("answers", Map.of("answersBottleneck", "true", "severalFirms", false))))
                .containsExactlyInAnyOrder("Sí", "No");
        assertThat(values("keeping.data-erased", Map.of("ground", "REQUEST")))
                .containsExactly("Solicitud de su titular (Ley 1581 de 2012)");
        assertThat(values("project.proposed", Map.of("total", 300000000, "data", Map.of("screeningCost", 8000))))
                .containsExactlyInAnyOrder("300.000.000", "8.000");
        assertThat(values("operation.communicated", Map.of("reach", 23000, "year", 2026)))
                .containsExactlyInAnyOrder("23.000", "2026");
    }

    @Test
    void theReceivedAmountIsListedBeforeThePledgedAmount() {
        LocaleContextHolder.setLocale(LANGUAGES.get(0));
        assertThat(entryFormatter.lines(
                        entry("actor.contribution-received", Map.of("amount", 80000000, "moved", 30000000))))
                .extracting(it -> it.label() + " " + it.after())
                .containsExactly("Monto recibido 30.000.000", "Comprometido 80.000.000");
    }

    /** The reason is shown to every reader, not only in the technical details for auditors. */
    @Test
    void theReasonForAnUnmetCommitmentIsNotATechnicalLine() {
        assertThat(entryFormatter.lines(entry("business.commitment-not-kept", Map.of("words", "Cerró la planta"))))
                .singleElement()
                .matches(it -> !it.technical() && it.after().equals("Cerró la planta"));
    }

    @Test
    void finalAndPossibleVoteResultsHaveDifferentLabels() {
        LocaleContextHolder.setLocale(Locale.forLanguageTag("es"));
        assertThat(labels.of("council.ballot-cast", "possible[1]").words()).isEqualTo("Resultados posibles 1");
        assertThat(labels.of("council.round-closed", "possible[1]"))
                .isEqualTo(new EntryLabels.Label("Resultado 1", true));
    }

    /** Any constant used by a class that writes entries may end up in an entry, and so needs a label. */
    @Test
    @AtDepth(Depth.CI)
    void everyEnumConstantInAuditEntriesHasALabel() {
        Set<String> unsaid = new TreeSet<>();
        Set<Class<?>> seen = new HashSet<>();
        for (JavaClass writing : MainClasses.read()) {
            if (calls(writing, "with").noneMatch(it -> it.isEquivalentTo(AuditEntry.class))) {
                continue;
            }
            List<String> keys = keys(writing);
            calls(writing, "name")
                    .filter(JavaClass::isEnum)
                    .map(JavaClass::reflect)
                    .forEach(kind -> {
                        seen.add(kind);
                        for (Object constant : kind.getEnumConstants()) {
                            String name = ((Enum<?>) constant).name();
                            for (Locale language : LANGUAGES) {
                                LocaleContextHolder.setLocale(language);
                                if (keys.stream()
                                        .allMatch(key ->
                                                valueFormatter.of("", key, name).equals(name))) {
                                    unsaid.add(language + ": " + writing.getSimpleName() + ": " + kind.getSimpleName()
                                            + "." + name);
                                }
                            }
                        }
                    });
        }

        assertThat(seen).hasSizeGreaterThan(30).contains(Outcome.class);
        assertThat(unsaid).isEmpty();
    }

    private static java.util.stream.Stream<JavaClass> calls(JavaClass from, String method) {
        return from.getMethodCallsFromSelf().stream()
                .filter(it -> it.getTarget().getName().equals(method))
                .map(JavaMethodCall::getTargetOwner);
    }

    /** Returns the keys under which the class writes values into entries. */
    private static List<String> keys(JavaClass writing) {
        String file = writing.getName().replaceFirst("\\$.*", "").replace('.', '/') + ".java";
        try {
            return KEY.matcher(Files.readString(Path.of("src/main/java", file)))
                    .results()
                    .map(it -> it.group(1))
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private List<String> values(String event, Map<String, Object> data) {
        return entryFormatter.lines(entry(event, data)).stream()
                .map(AuditEntryFormatter.Line::after)
                .toList();
    }

    private static HistoryEntry entry(String event, Map<String, Object> data) {
        return new HistoryEntry(
                "system", 1, Instant.EPOCH, ActingUser.Kind.PROCESS, null, event, null, Map.of(), Map.copyOf(data), "");
    }
}
