package org.hito.firms.attendance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.firms.attendance.AttendanceList.AttendanceChange;
import org.hito.firms.event.FirmEvent;
import org.hito.firms.event.FirmEvents;
import org.hito.firms.event.Guest;
import org.hito.organisation.enrolment.BulkEnrolment;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationBatches;
import org.hito.organisation.sheet.Column;
import org.hito.organisation.sheet.OrganisationColumns;
import org.hito.organisation.sheet.TaxIdCells;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.ProblemGroup;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.CellError;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.upload.Upload;
import org.hito.spreadsheet.value.NoValue;
import org.hito.spreadsheet.value.YesNo;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/**
 * Matches the rows of a firm event's uploaded attendance list with the known organisations and the event's guests.
 * Several rows for the same firm count once.
 */
@Component
public class AttendanceMatcher {

    private static final int MAX_NAME = 160;

    record Match(int line, Organisation firm, AttendanceChange change) {}

    private record Row(int line, String name, @Nullable TaxId taxId) {}

    private final OrganisationColumns columns;
    private final OrganisationBatches batches;
    private final BulkEnrolment enrolment;
    private final FirmEvents firmEvents;
    private final MessageSource texts;

    AttendanceMatcher(
            OrganisationColumns columns,
            OrganisationBatches batches,
            BulkEnrolment enrolment,
            FirmEvents firmEvents,
            MessageSource texts) {
        this.columns = columns;
        this.batches = batches;
        this.enrolment = enrolment;
        this.firmEvents = firmEvents;
        this.texts = texts;
    }

    public AttendanceList preview(Upload upload, FirmEvent event) {
        List<ProblemGroup.Occurrence> problems = new ArrayList<>();
        List<AttendanceList.Attendee> firms = match(upload, event, problems).stream()
                .map(it -> new AttendanceList.Attendee(
                        it.line(), it.firm().name(), Objects.toString(it.firm().taxId(), null), it.change()))
                .toList();
        return new AttendanceList(
                upload.id(),
                firms,
                ProblemGroup.of(problems.stream()),
                upload.mapping().warnings(texts));
    }

    /** @param problems receives the rows that are left out */
    List<Match> match(Upload upload, FirmEvent event, List<ProblemGroup.Occurrence> problems) {
        List<Row> rows = rows(upload.mapping().sheet(), problems);
        Map<String, Organisation> byTaxId = new HashMap<>(batches.numbered(rows.stream()
                .flatMap(it -> Stream.ofNullable(it.taxId()))
                .map(TaxId::digits)
                .toList()));
        Map<String, Organisation> byName = batches.matching(
                rows.stream().map(it -> NameNormaliser.of(it.name())).distinct().toList());
        Map<String, Organisation> added = new HashMap<>();
        Map<UUID, Guest> guests = firmEvents.guests(event.id()).stream()
                .collect(Collectors.toMap(it -> it.firm().id(), it -> it));
        Set<UUID> participants = enrolment.listed(event.initiative());
        Map<UUID, Match> matches = new LinkedHashMap<>();
        for (Row row : rows) {
            TaxId taxId = row.taxId();
            String bareName = NameNormaliser.withoutLegalForm(row.name()).replace(" ", "");
            Organisation numbered = taxId == null ? null : byTaxId.get(taxId.digits());
            Organisation named = byName.getOrDefault(NameNormaliser.of(row.name()), added.get(bareName));
            Organisation firm = numbered == null ? named : numbered;
            if (numbered == null && named != null && taxId != null && named.taxId() != null) {
                problems.add(problem(row.line(), "attendance.problem.other-tax-id", row.name()));
            } else if (firm != null) {
                matches.putIfAbsent(
                        firm.id(),
                        new Match(row.line(), firm, change(guests.get(firm.id()), participants.contains(firm.id()))));
            } else if (row.name().length() < 2 || row.name().length() > MAX_NAME || bareName.isEmpty()) {
                problems.add(problem(row.line(), "attendance.problem.no-firm", ""));
            } else {
                firm = new Organisation(
                        UUID.randomUUID(), row.name(), taxId, ActorKind.FIRM, null, List.of(), false, null, null);
                added.put(bareName, firm);
                if (taxId != null) {
                    byTaxId.put(taxId.digits(), firm);
                }
                matches.put(firm.id(), new Match(row.line(), firm, AttendanceChange.REGISTER));
            }
        }
        return List.copyOf(matches.values());
    }

    private static AttendanceChange change(@Nullable Guest guest, boolean isParticipant) {
        if (guest == null) {
            return isParticipant ? AttendanceChange.ADD_GUEST : AttendanceChange.ADD_TO_INITIATIVE;
        }
        if (guest.came() == null) {
            return AttendanceChange.CHECK_IN;
        }
        return guest.wasThere() ? AttendanceChange.NONE : AttendanceChange.REPLACE_ABSENCE;
    }

    private List<Row> rows(MappedSheet sheet, List<ProblemGroup.Occurrence> problems) {
        TaxIdCells taxIds = columns.taxIds(sheet);
        List<Row> rows = new ArrayList<>();
        for (Sheet.Line line : sheet.lines()) {
            Cell cell = sheet.cell(line, Column.NAME.name());
            String name = cell.blank() || NoValue.is(cell) || CellError.is(cell.text()) ? "" : cell.text();
            String number = taxIds.of(line);
            Optional<TaxId> taxId =
                    TaxId.read(number).filter(TaxId.Typed::hasValidCheckDigit).map(TaxId.Typed::taxId);
            Cell attended = sheet.cell(line, AttendanceSchema.ATTENDED);
            Boolean came =
                    attended.blank() ? Boolean.FALSE : YesNo.read(attended).value();
            Optional<Question> open = sheet.openQuestions(line.number()).findFirst();
            if (open.isPresent()) {
                problems.add(new ProblemGroup.Occurrence(
                        line.number(), "", open.get().problem().in(texts), name));
            } else if (sheet.has(AttendanceSchema.ATTENDED) && came == null) {
                problems.add(problem(line.number(), "attendance.problem.yes-or-no", attended.text()));
            } else if (sheet.has(AttendanceSchema.ATTENDED) && Boolean.FALSE.equals(came)) {
                problems.add(problem(line.number(), "attendance.problem.absent", name));
            } else if (!number.isEmpty() && taxId.isEmpty()) {
                problems.add(problem(
                        line.number(),
                        TaxId.isScientific(number)
                                ? "attendance.problem.tax-id-scientific"
                                : "attendance.problem.tax-id",
                        number));
            } else {
                rows.add(new Row(line.number(), name, taxId.orElse(null)));
            }
        }
        return rows;
    }

    private ProblemGroup.Occurrence problem(int line, String key, String example) {
        return new ProblemGroup.Occurrence(line, "", Message.of(key).in(texts), example);
    }
}
