package org.hito.briefing.pack;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.briefing.brief.Brief;
import org.hito.briefing.brief.BriefTexts;
import org.hito.briefing.brief.Briefs;
import org.hito.briefing.brief.IfPermitted;
import org.hito.council.item.FrozenText;
import org.hito.council.item.Item;
import org.hito.council.item.ItemDocument;
import org.hito.council.item.ItemKind;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.hito.council.round.roll.EligibleOptions;
import org.hito.council.rule.Choice;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.Session;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Renders the chapter on one agenda item for a session's meeting pack: its brief, then its documents. */
@Component
class AgendaItemChapters {

    /** For the summary of a submission, whose full text follows in its document. */
    private static final int MAX_PARAGRAPH_LENGTH = 600;

    /** @param withdrawn the numbers of the options that have left the ballot */
    public record View(
            AgendaPoint point,
            List<String> asked,
            boolean secret,
            @Nullable Choice choice,
            List<Integer> withdrawn,
            @Nullable Brief brief,
            List<PackDocument> documents) {}

    private final RoundList rounds;
    private final RoundAccess access;
    private final EligibleOptions candidates;
    private final Briefs briefs;
    private final AgendaItemDocuments documents;
    private final PackPrinter printer;
    private final ItemTitles titles;

    AgendaItemChapters(
            RoundList rounds,
            RoundAccess access,
            EligibleOptions candidates,
            Briefs briefs,
            AgendaItemDocuments documents,
            PackPrinter printer,
            ItemTitles titles) {
        this.rounds = rounds;
        this.access = access;
        this.candidates = candidates;
        this.briefs = briefs;
        this.documents = documents;
        this.printer = printer;
        this.titles = titles;
    }

    boolean isRecused(AgendaPoint point) {
        return !access.mayReadDocuments(point.item());
    }

    /** A point for information without documents needs no page: its text is printed on the agenda. */
    Optional<String> agendaText(AgendaPoint point) {
        return Optional.of(rounds.item(point.item()))
                .filter(it -> point.heard() && it.papers().isEmpty())
                .map(it -> titles.sayText(it.text()));
    }

    List<PdfPart> print(Session session, AgendaPoint point, PackFiles files) throws IOException {
        Item item = rounds.item(point.item());
        Optional<Round> round = round(point);
        List<PackDocument> all = new ArrayList<>();
        for (ItemDocument itemDocument : item.papers()) {
            all.addAll(documents.of(session, itemDocument, files));
        }
        View view = new View(
                point,
                asked(item, round),
                item.secret(),
                item.choice(),
                round.filter(it -> point.round() != null)
                        .map(Round::withdrawnOptions)
                        .orElseGet(() -> candidates.ineligible(item)),
                point.heard() ? null : briefs.of(item.id()),
                all);
        String title = point.place() + ". " + titles.say(point.title());
        return Stream.concat(
                        Stream.of(files.add(title, printer.print(session, "point", title, view))),
                        all.stream().flatMap(it -> Stream.ofNullable(it.part())))
                .toList();
    }

    /** The session's page shows the text of every point except a milestone, which only the readers of its vote see. */
    private List<String> asked(Item item, Optional<Round> round) {
        boolean milestone = item.kind() == ItemKind.MILESTONE;
        if (milestone
                && !round.map(access::sees)
                        .orElseGet(() ->
                                IfPermitted.read(() -> access.item(item.id())).isPresent())) {
            return List.of();
        }
        List<String> lines =
                titles.sayAll(FrozenText.lines(round.map(Round::text).orElse(item.text())));
        return milestone
                ? lines.stream()
                        .map(it -> BriefTexts.shorten(it, MAX_PARAGRAPH_LENGTH))
                        .toList()
                : lines;
    }

    private Optional<Round> round(AgendaPoint point) {
        UUID own = point.round();
        return own == null ? rounds.last(point.item()) : Optional.of(rounds.get(own));
    }
}
