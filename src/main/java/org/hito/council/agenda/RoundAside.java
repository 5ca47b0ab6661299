package org.hito.council.agenda;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.item.ItemDocument;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.Remark;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.page.TaskAside;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Shows the voting round, its documents and the remarks of earlier rounds next to a council member's task to vote. */
@Component
class RoundAside implements TaskAside {

    private final RoundList rounds;
    private final ItemTitles titles;
    private final MessageSource texts;

    RoundAside(RoundList rounds, ItemTitles titles, MessageSource texts) {
        this.rounds = rounds;
        this.titles = titles;
        this.texts = texts;
    }

    @Override
    public List<Section> sectionsFor(TaskFacts task) {
        if (!task.process().equals("council-approval")) {
            return List.of();
        }
        Optional<Round> current = rounds.last(UUID.fromString(task.businessKey()));
        return current.map(this::sections).orElse(List.of());
    }

    @Override
    public Optional<String> alternativePage(TaskFacts task) {
        return task.seat() == null
                ? Optional.empty()
                : rounds.last(UUID.fromString(task.businessKey())).map(it -> "/rounds/" + it.id());
    }

    private List<Section> sections(Round round) {
        List<Line> lines = new ArrayList<>();
        lines.add(new Line(
                titles.say(round.item().title()), say("council.aside.round", round.number()), "/rounds/" + round.id()));
        for (ItemDocument itemDocument : round.item().papers()) {
            lines.add(new Line(titles.say(itemDocument.name()), null, itemDocument.href()));
        }
        List<Line> remarks = rounds.of(round).stream()
                .filter(other -> other.openedAt().isBefore(round.openedAt())
                        && other.secrecy().ballotsAreShown())
                .flatMap(other -> other.remarks(say("council.secret"), say("council.secret.only-steps")).stream())
                .map(this::line)
                .toList();
        return List.of(
                new Section(say("council.aside.title"), true, lines),
                new Section(say("council.round.earlier"), false, remarks));
    }

    private Line line(Remark remark) {
        return new Line(
                remark.grounds(),
                remark.vote() == null
                        ? remark.institution()
                        : remark.institution() + " · " + say("Vote." + remark.vote()),
                null);
    }

    private String say(String key, Object... args) {
        return texts.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
