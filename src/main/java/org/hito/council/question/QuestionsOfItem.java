package org.hito.council.question;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.Commands;
import org.hito.council.item.Item;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Lists the questions and answers about a matter, for users who may read its documents. */
@Component
public class QuestionsOfItem {

    /**
     * @param askedBy name of the member
     * @param answeredBy name of the director, or null
     * @param may contains "answer" if the user may answer
     */
    @Schema(name = "Asked")
    public record AskedQuestion(
            UUID id,
            String askedBy,
            Instant askedAt,
            String text,
            @Nullable String answeredBy,
            @Nullable Instant answeredAt,
            @Nullable String answer,
            List<String> may) {}

    private final QuestionTable table;
    private final RoundAccess access;
    private final People people;
    private final Commands commands;

    QuestionsOfItem(QuestionTable table, RoundAccess access, People people, Commands commands) {
        this.table = table;
        this.access = access;
        this.people = people;
        this.commands = commands;
    }

    /** Returns an empty list if the user may not read the matter's documents. */
    public List<AskedQuestion> of(UUID round) {
        Round seen = access.visible(round);
        Item item = seen.item();
        if (!access.mayReadDocuments(item.id())) {
            return List.of();
        }
        List<MemberQuestion> questions = table.of(item.id());
        Map<UUID, PersonView> names = people.all(questions.stream()
                .flatMap(it -> Stream.concat(Stream.of(it.askedBy()), Stream.ofNullable(it.answeredBy())))
                .collect(Collectors.toSet()));
        return questions.stream()
                .map(it -> new AskedQuestion(
                        it.id(),
                        name(it.askedBy(), names),
                        it.askedAt(),
                        it.text(),
                        it.answeredBy() == null ? null : name(it.answeredBy(), names),
                        it.answeredAt(),
                        it.answer(),
                        commands.may(new QuestionContext(round, item, it))))
                .toList();
    }

    private static String name(UUID person, Map<UUID, PersonView> names) {
        return Optional.ofNullable(names.get(person))
                .map(PersonView::displayName)
                .orElse("");
    }
}
