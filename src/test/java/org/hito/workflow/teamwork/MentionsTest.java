package org.hito.workflow.teamwork;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which colleague an at sign followed by a name or username refers to in a comment. */
class MentionsTest {

    private static final List<Colleague> TEAM = List.of(
            new Colleague(UUID.randomUUID(), "aruiz", "Ana Ruiz"),
            new Colleague(UUID.randomUUID(), "aruizp", "Ana Ruiz Peña"),
            new Colleague(UUID.randomUUID(), "jgil", "José Gil"));

    @ParameterizedTest
    @CsvSource({"Gracias @Ana Ruiz., aruiz", "@ana ruiz pena lo revisa, aruizp", "(@jose), jgil", "@ARUIZ revise, aruiz"
    })
    void aNameMentionsOneColleague(String text, String username) {
        assertThat(Mentions.in(text, TEAM)).extracting(Colleague::username).containsExactly(username);
    }

    @ParameterizedTest
    @ValueSource(strings = {"@Ana revise", "ventas@jgil", "@Josefina", "José Gil", "@"})
    void partialNamesEmailAddressesAndPlainTextMentionNobody(String text) {
        assertThat(Mentions.in(text, TEAM)).isEmpty();
    }
}
