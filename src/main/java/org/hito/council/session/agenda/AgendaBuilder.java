package org.hito.council.session.agenda;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.item.Item;
import org.hito.council.item.MatterType;
import org.hito.council.item.Question;
import org.hito.council.round.insession.AgendaVoteTransfers;
import org.hito.council.round.matter.OpenItem;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.AgendaStatus;
import org.hito.council.session.Session;
import org.hito.council.session.proposal.AgendaProposals;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Builds the items of an agenda from a body's pending matters and from new ones. */
@Component
public class AgendaBuilder {

    private final AgendaVoteTransfers voteTransfers;
    private final AgendaProposals agendaProposals;
    private final MinutesAwaitingApproval minutesAwaitingApproval;
    private final SessionTexts sessionTexts;
    private final OpenItem openItem;
    private final DateFormatter dateFormatter;
    private final MessageSource texts;
    private final Bodies bodies;

    AgendaBuilder(
            AgendaVoteTransfers voteTransfers,
            AgendaProposals agendaProposals,
            MinutesAwaitingApproval minutesAwaitingApproval,
            SessionTexts sessionTexts,
            OpenItem openItem,
            DateFormatter dateFormatter,
            MessageSource texts,
            Bodies bodies) {
        this.voteTransfers = voteTransfers;
        this.agendaProposals = agendaProposals;
        this.minutesAwaitingApproval = minutesAwaitingApproval;
        this.sessionTexts = sessionTexts;
        this.openItem = openItem;
        this.dateFormatter = dateFormatter;
        this.texts = texts;
        this.bodies = bodies;
    }

    /** Replaces each id of minutes with that of a new matter that asks the body to approve them. */
    public List<UUID> submitMinutesApprovals(UUID body, UUID secretary, List<UUID> ids) {
        return minutesAwaitingApproval.submitApprovals(body, secretary, ids);
    }

    /** The final agenda item, "any other business". */
    public NewMatter anyOther() {
        return new NewMatter(
                sessionTexts.anyOther(), sessionTexts.textOfAnyOther(), true, true, false, true, null, null);
    }

    /** Returns those of the matters that ask to approve minutes. */
    public List<Item> minutes(List<Item> waiting) {
        return waiting.stream().filter(it -> it.type() == MatterType.MINUTES).toList();
    }

    /** Returns the body's pending matters in the order of the ids; fails for any other id. */
    public List<Item> waiting(UUID body, List<UUID> ids) {
        voteTransfers.lockInitiatives(ids);
        List<Item> waiting = voteTransfers.waiting(body);
        return ids.stream()
                .map(id -> waiting.stream()
                        .filter(it -> it.id().equals(id))
                        .findFirst()
                        .orElseThrow(() -> new StateConflict("problem.item-not-waiting")))
                .toList();
    }

    /** Postpones the written votes on these matters to the session, and clears their agenda proposals. */
    public void postpone(List<UUID> ids, UUID session, Instant planned) {
        agendaProposals.remove(ids);
        voteTransfers.postpone(ids, session, planned, to(planned));
    }

    /** Updates the session's time in the votes that were postponed to it. */
    public void updatePostponementReason(Session session, Instant planned) {
        voteTransfers.updatePostponementReason(session.id(), to(planned));
    }

    /** It omits the place, which may be the link of a video call, because everybody who sees the vote reads it. */
    private String to(Instant planned) {
        return texts.getMessage(
                "council.session.put-off",
                new Object[] {dateFormatter.moment(planned)},
                LocaleContextHolder.getLocale());
    }

    /**
     * A matter about to be put on an agenda.
     *
     * @param other the convener's description of a new matter, or null for a pending one
     */
    public record Entry(Item item, @Nullable NewMatter other) {}

    public static List<Entry> entries(List<Item> waiting) {
        return waiting.stream().map(it -> new Entry(it, null)).toList();
    }

    /** Submits the new matters in the name of the secretary, who does not vote, so that the convener does not lose their vote. */
    public List<Entry> added(UUID body, UUID secretary, List<NewMatter> others) {
        boolean advisory = !others.isEmpty() && bodies.get(body).advisory();
        return others.stream()
                .map(other -> advisory ? other.withoutVote() : other)
                .map(other -> new Entry(added(body, secretary, other), other))
                .toList();
    }

    private Item added(UUID body, UUID secretary, NewMatter other) {
        Question question = new Question(
                body,
                MatterType.MOTION,
                null,
                other.ratifies(),
                1,
                other.title(),
                other.text(),
                List.of(),
                List.of(),
                secretary);
        Item item = openItem.submit(other.heard() || other.onlyInSession() ? question.atSessions() : question);
        voteTransfers.changeSecrecy(item.id(), other.secret() && !other.heard());
        if (other.heard()) {
            voteTransfers.markInformational(item.id(), !other.last());
        }
        return item;
    }

    public List<AgendaPoint> from(int first, List<Entry> agenda) {
        List<AgendaPoint> points = new ArrayList<>();
        List<UUID> ids = agenda.stream().map(it -> it.item().id()).toList();
        Set<UUID> met = voteTransfers.onlyInSession(ids);
        Set<UUID> heard = voteTransfers.informational(ids);
        for (Entry entry : agenda) {
            Item item = entry.item();
            NewMatter other = entry.other();
            int number = first + points.size();
            points.add(new AgendaPoint(
                    number,
                    item.id(),
                    item.title(),
                    item.kind(),
                    item.initiative(),
                    met.contains(item.id()),
                    AgendaStatus.WAITING,
                    null,
                    0,
                    0,
                    null,
                    List.of(),
                    new AgendaPoint.Slot(
                            number,
                            heard.contains(item.id()),
                            other != null && other.last(),
                            other == null ? null : other.presenter(),
                            other == null ? null : other.minutes())));
        }
        return points;
    }
}
