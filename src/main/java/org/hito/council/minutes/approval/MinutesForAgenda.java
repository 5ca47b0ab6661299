package org.hito.council.minutes.approval;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.council.item.Item;
import org.hito.council.item.ItemDocument;
import org.hito.council.item.MatterType;
import org.hito.council.item.Question;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesApprovalTable;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.draft.MinutesDraftService;
import org.hito.council.round.matter.OpenItem;
import org.hito.council.session.agenda.MinutesAwaitingApproval;
import org.hito.platform.Permission;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Lists the draft minutes that a body has yet to approve, and submits them to its vote at a session. An advisory council
 * does not vote, so it is never asked.
 */
@Component
class MinutesForAgenda implements MinutesAwaitingApproval {

    private final JdbcClient jdbc;
    private final MinutesApprovalTable approvalTable;
    private final MinutesList minutes;
    private final MinutesDraftService drafts;
    private final OpenItem openItem;
    private final MinutesApprovalTexts approvalTexts;

    MinutesForAgenda(
            JdbcClient jdbc,
            MinutesApprovalTable approvalTable,
            MinutesList minutes,
            MinutesDraftService drafts,
            OpenItem openItem,
            MinutesApprovalTexts approvalTexts) {
        this.jdbc = jdbc;
        this.approvalTable = approvalTable;
        this.minutes = minutes;
        this.drafts = drafts;
        this.openItem = openItem;
        this.approvalTexts = approvalTexts;
    }

    @Override
    public List<Draft> of(UUID body) {
        return waiting(body).stream()
                .map(it -> new Draft(
                        it.id(),
                        approvalTexts.title(it.number(), LocaleContextHolder.getLocale()),
                        drafts.sharing(it).isPresent()))
                .toList();
    }

    private List<Minutes> waiting(UUID body) {
        return jdbc.sql("""
                        SELECT id FROM council_minutes m WHERE body = ? AND status = 'DRAFT'
                          AND (SELECT kind FROM council_body WHERE id = m.body) <> 'ADVISORY_COUNCIL'
                          AND NOT EXISTS (SELECT 1 FROM council_minutes_point p WHERE p.minutes = m.id AND p.open) ORDER BY number
                        """).param(body).query(UUID.class).list().stream()
                .flatMap(it -> minutes.find(it).stream())
                .toList();
    }

    @Override
    @Transactional(propagation = Propagation.MANDATORY)
    public List<UUID> submitApprovals(UUID body, UUID secretary, List<UUID> ids) {
        Map<UUID, Minutes> waiting = waiting(body).stream().collect(Collectors.toMap(Minutes::id, Function.identity()));
        List<UUID> itemIds = new ArrayList<>();
        for (UUID id : ids) {
            Minutes drafted = waiting.remove(id);
            itemIds.add(drafted == null ? id : ask(drafted, secretary));
        }
        return itemIds;
    }

    /** Submits the minutes as a matter for a session only; outside a session, the person who presided approves them. */
    private UUID ask(Minutes drafted, UUID secretary) {
        Item item = openItem.submit(new Question(
                        drafted.body(),
                        MatterType.MINUTES,
                        null,
                        drafted.id(),
                        1,
                        approvalTexts.title(drafted.number()),
                        approvalTexts.text(),
                        List.of(new ItemDocument(
                                drafted.spanish().title(), "/minutes/" + drafted.id(), drafted.digest())),
                        List.of(),
                        secretary)
                .atSessions());
        approvalTable.add(item.id(), drafted.id());
        return item.id();
    }

    @Override
    public Permission vote(UUID item) {
        return approvalTable
                .minutes(item)
                .flatMap(minutes::find)
                .map(it -> drafts.commentsSettled(it, true))
                .orElse(Permission.granted());
    }
}
