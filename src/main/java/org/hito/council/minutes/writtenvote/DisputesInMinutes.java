package org.hito.council.minutes.writtenvote;

import java.util.List;
import java.util.UUID;
import org.hito.council.item.ItemTitles;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.MinutesOnAgenda;
import org.hito.council.minutes.MinutesStatus;
import org.hito.council.minutes.MinutesTable;
import org.hito.council.minutes.draft.DraftMinutes;
import org.hito.council.minutes.draft.DraftTable;
import org.hito.council.minutes.draft.MinutesDraftService;
import org.hito.council.round.Dispute;
import org.hito.council.round.RoundList;
import org.hito.council.round.recordedvote.DecisionDisputed;
import org.springframework.context.MessageSource;
import org.springframework.context.event.EventListener;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Adds a late objection to the draft minutes of its vote. Approved text cannot change, so its page shows a note instead. */
@Component
public class DisputesInMinutes {

    public record Note(String title, String text) {}

    private final MinutesList list;
    private final MinutesTable table;
    private final DraftTable draftTable;
    private final MinutesOnAgenda onAgenda;
    private final MinutesDraftService drafts;
    private final DraftMinutes ofSessions;
    private final DraftWrittenVoteMinutes ofWrittenVotes;
    private final RoundList rounds;
    private final ItemTitles titles;
    private final MessageSource texts;
    private final JdbcClient jdbc;

    DisputesInMinutes(
            MinutesList list,
            MinutesTable table,
            DraftTable draftTable,
            MinutesOnAgenda onAgenda,
            MinutesDraftService drafts,
            DraftMinutes ofSessions,
            DraftWrittenVoteMinutes ofWrittenVotes,
            RoundList rounds,
            ItemTitles titles,
            MessageSource texts,
            JdbcClient jdbc) {
        this.list = list;
        this.table = table;
        this.draftTable = draftTable;
        this.onAgenda = onAgenda;
        this.drafts = drafts;
        this.ofSessions = ofSessions;
        this.ofWrittenVotes = ofWrittenVotes;
        this.rounds = rounds;
        this.titles = titles;
        this.texts = texts;
        this.jdbc = jdbc;
    }

    /** The disputed votes of minutes that the user may read. */
    public List<Note> of(Minutes minutes) {
        List<UUID> objected = jdbc.sql("""
                        SELECT DISTINCT round FROM council_objection
                        WHERE round = CAST(? AS uuid) OR round IN (SELECT round FROM council_session_point WHERE session = CAST(? AS uuid))
                        """)
                .param(minutes.round())
                .param(minutes.session())
                .query(UUID.class)
                .list();
        return rounds.all(objected).stream()
                .flatMap(round -> Dispute.of(round).stream()
                        .map(it -> new Note(
                                titles.say(round.item().title()),
                                it.sentence().in(texts, LocaleContextHolder.getLocale()))))
                .toList();
    }

    @EventListener
    void on(DecisionDisputed event) {
        for (Minutes found : list.allOfRounds(List.of(event.round()))) {
            Minutes minutes = table.lock(found.id());
            if (minutes.status() == MinutesStatus.DRAFT
                    && draftTable.has(minutes.id())
                    && onAgenda.wording(minutes).isGranted()) {
                UUID session = minutes.session();
                drafts.redraft(
                        minutes,
                        session == null
                                ? ofWrittenVotes.rewrite(minutes, rounds.get(event.round()))
                                : ofSessions.regenerate(session, minutes.number()));
            }
        }
    }
}
