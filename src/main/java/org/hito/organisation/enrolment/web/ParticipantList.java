package org.hito.organisation.enrolment.web;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;

/**
 * Defines two variants of the list of an initiative's participants: all organisations, or the firms' enrolments. They
 * show the same columns, and differ in their default filter, order and export.
 */
enum ParticipantList {
    ORGANISATIONS("actors"),
    /** Opens with the firms, the latest proposal first. */
    ENROLMENTS("participants");

    private final String exportName;

    ParticipantList(String exportName) {
        this.exportName = exportName;
    }

    /** @param municipalities by organisation, from the directory. The answers of a phase can have an older one */
    RecordList<ParticipantRow> of(Lists lists, List<ParticipantRow> rows, Map<UUID, String> municipalities) {
        RecordList<ParticipantRow> list = lists.of(exportName, rows);
        pageColumns(list, municipalities).forEach(Column::pageOnly);
        (this == ENROLMENTS ? enrolmentExport(list) : organisationExport(list, municipalities))
                .forEach(Column::exportOnly);
        if (this == ENROLMENTS && !rows.isEmpty()) {
            list.preset("kind", ActorKind.FIRM.name()).preset("sort", "-date");
        }
        return list.caption("menu.initiative.actors").empty("users-group", "actor.empty.title", "actor.empty.text");
    }

    private static List<Column<ParticipantRow>> pageColumns(
            RecordList<ParticipantRow> list, Map<UUID, String> municipalities) {
        Column<ParticipantRow> name = list.text("firm", ParticipantRow::name)
                .heading("actor.name")
                .searched()
                .link(it -> "/actors/" + it.organisation())
                .drawnBy("organisation/participant-cells :: anchor");
        Column<ParticipantRow> kind = list.label("kind", ActorKind.class, ParticipantRow::kind)
                .ifAbsent("actor.kind.unknown")
                .filter();
        return List.of(
                name,
                kind,
                municipality(list, municipalities).searched().below(name),
                list.label("chain-link", ChainLink.class, ParticipantRow::chainLink)
                        .filter()
                        .below(kind),
                list.status("status", ParticipantStatus.class, ParticipantRow::status)
                        .filter()
                        .drawnBy("organisation/participant-cells :: status"),
                list.time("date", ParticipantRow::proposedAt)
                        .heading("actor.enrolment.asked")
                        .drawnBy("organisation/participant-cells :: enrolment"));
    }

    private static List<Column<ParticipantRow>> organisationExport(
            RecordList<ParticipantRow> list, Map<UUID, String> municipalities) {
        return List.of(
                list.text("name", ParticipantRow::name),
                list.text("kind", ParticipantRow::kind),
                list.text("chain-link", ParticipantRow::chainLink),
                municipality(list, municipalities),
                list.text("status", ParticipantRow::status));
    }

    private static List<Column<ParticipantRow>> enrolmentExport(RecordList<ParticipantRow> list) {
        return List.of(
                list.text("firm", ParticipantRow::name),
                list.text("chain-link", ParticipantRow::proposedLink),
                list.time("date", ParticipantRow::proposedAt),
                list.text("status", ParticipantRow::status),
                list.text("notes", ParticipantRow::enrolment, EnrolmentView::grounds));
    }

    private static Column<ParticipantRow> municipality(
            RecordList<ParticipantRow> list, Map<UUID, String> municipalities) {
        return list.text("municipality", it -> municipalities.getOrDefault(it.organisation(), ""));
    }
}
