package org.hito.admin.invitation;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.admin.invitation.PeopleList.ListColumn;
import org.hito.admin.invitation.PeopleList.ListedPerson;
import org.hito.admin.invitation.PeopleList.SkippedTotalRow;
import org.hito.identity.Role;
import org.hito.identity.SeatsToFill;
import org.hito.identity.invitation.InvitationRules;
import org.hito.identity.person.AccountAddresses;
import org.hito.identity.person.PersonRules;
import org.hito.platform.problem.InvalidData;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.mapping.ChoiceWords;
import org.hito.spreadsheet.mapping.ImportField;
import org.hito.spreadsheet.mapping.ImportWarning;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.ProblemGroup;
import org.hito.spreadsheet.mapping.Remark;
import org.hito.spreadsheet.mapping.RowRanges;
import org.hito.spreadsheet.table.IgnoredPart;
import org.hito.spreadsheet.upload.Upload;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/** Validates each person on an uploaded list, and finds those who already have an account. */
@Component
class InvitationListValidator {

    private static final int EXAMPLES = 3;

    private final PersonRules rules;
    private final MessageSource texts;
    private final ChoiceWords roleWords;
    private final InvitationRules invitations;
    private final AccountAddresses addresses;

    InvitationListValidator(
            PersonRules rules, MessageSource texts, InvitationRules invitations, AccountAddresses addresses) {
        this.rules = rules;
        this.texts = texts;
        this.roleWords = ChoiceWords.of(texts, Role.class);
        this.invitations = invitations;
        this.addresses = addresses;
    }

    PeopleList read(Upload upload) {
        MappedSheet sheet = upload.mapping().sheet();
        Map<String, Integer> seen = new HashMap<>();
        List<ListedPerson> all = rows(sheet).map(it -> person(sheet, it, seen)).toList();
        Set<String> here = invitations.usedAddresses(seen.keySet());
        Set<String> names = invitations.accountNames();
        Set<String> held = addresses.held(seen.keySet());
        // A withdrawn invitation frees its address for others, but an old list must not invite the same person again.
        Predicate<ListedPerson> known = it -> {
            String email = it.email().toLowerCase(Locale.ROOT);
            return held.contains(email)
                    || ((email.isEmpty() || here.contains(email))
                            && names.contains(NameNormaliser.of(it.displayName())));
        };
        VacantSeatMatcher seats = new VacantSeatMatcher(
                sheet.has(PersonField.SEAT.name()) ? invitations.vacantSeats() : List.of(), texts);
        Map<Integer, String> namedSeats =
                rows(sheet).collect(Collectors.toMap(it -> it.line().number(), PersonRow::seat));
        List<ListedPerson> fresh = all.stream()
                .filter(known.negate())
                .map(it -> withSeat(it, namedSeats.getOrDefault(it.line(), ""), seats))
                .toList();
        Set<Integer> knownLines =
                all.stream().filter(known).map(ListedPerson::line).collect(Collectors.toSet());
        List<ListedPerson> wrong =
                fresh.stream().filter(it -> !it.errors().isEmpty()).toList();
        return new PeopleList(
                upload.id(),
                upload.fileName(),
                IntStream.range(0, sheet.sheet().header().size())
                        .mapToObj(it -> column(sheet, it))
                        .toList(),
                fresh.stream().filter(it -> it.errors().isEmpty()).toList(),
                wrong,
                all.stream().filter(known).toList(),
                sheet.sheet().left().stream()
                        .filter(it -> it.kind() == IgnoredPart.Kind.TOTAL)
                        .map(it -> new SkippedTotalRow(it.line(), it.words()))
                        .toList(),
                ProblemGroup.of(wrong.stream().flatMap(InvitationListValidator::occurrences)),
                warnings(upload.mapping(), knownLines));
    }

    private static Stream<PersonRow> rows(MappedSheet sheet) {
        return sheet.lines().stream().map(it -> new PersonRow(sheet, it));
    }

    private static Stream<ProblemGroup.Occurrence> occurrences(ListedPerson person) {
        String who = person.displayName().isEmpty() ? person.email() : person.displayName();
        return person.errors().stream().map(it -> new ProblemGroup.Occurrence(person.line(), "", it.message(), who));
    }

    private List<ImportWarning> warnings(Mapping mapping, Set<Integer> knownLines) {
        List<Remark> remarks = new ArrayList<>(mapping.remarks());
        mapping.problems().forEach(it -> remarks.add(Remark.of("COLUMNS_UNCLEAR", it)));
        remark("FURTHER_ADDRESSES", mapping.sheet(), it -> it.addresses().size() > 1)
                .ifPresent(remarks::add);
        remark("ERROR_CELL", mapping.sheet(), PersonRow::hasErrorCell).ifPresent(remarks::add);
        remark(
                        "SEAT_OF_KNOWN",
                        mapping.sheet(),
                        it -> !it.seat().isEmpty()
                                && knownLines.contains(it.line().number()))
                .ifPresent(remarks::add);
        return remarks.stream().map(it -> it.in(texts)).toList();
    }

    private static Optional<Remark> remark(String code, MappedSheet sheet, Predicate<PersonRow> applies) {
        List<Integer> rows =
                rows(sheet).filter(applies).map(it -> it.line().number()).toList();
        return rows.isEmpty()
                ? Optional.empty()
                : Optional.of(Remark.of(code, Message.of("identity.list.warning." + code, RowRanges.of(rows)))
                        .inRows(rows));
    }

    private static ListColumn column(MappedSheet sheet, int column) {
        ImportField field = sheet.field(column);
        return new ListColumn(
                sheet.sheet().header().get(column),
                sheet.sheet().lines().stream()
                        .map(it -> it.cell(column))
                        .filter(it -> !it.isEmpty())
                        .distinct()
                        .limit(EXAMPLES)
                        .toList(),
                field == null ? null : PersonField.valueOf(field.key()).group());
    }

    /** @param seen the first row of each address so far */
    private ListedPerson person(MappedSheet sheet, PersonRow row, Map<String, Integer> seen) {
        int number = row.line().number();
        String name = row.name();
        String email = row.addresses().stream().findFirst().orElse("");
        PersonRules.Check check = rules.check().displayName(name).email(email.isEmpty() ? null : email);
        Set<Role> roles = roles(row, check);
        check.roles(roles);
        Integer before = email.isEmpty() ? null : seen.putIfAbsent(email.toLowerCase(Locale.ROOT), number);
        if (before != null) {
            check.refuse("email", "twice", before);
        }
        Stream<InvalidData.Error> open = sheet.openQuestions(number)
                .map(it -> new InvalidData.Error(
                        "displayName", "required", it.problem().in(texts)));
        return new ListedPerson(
                number,
                name,
                email,
                roles,
                Stream.concat(open, check.errors().stream()).toList(),
                null);
    }

    private ListedPerson withSeat(ListedPerson person, String named, VacantSeatMatcher seats) {
        if (named.isEmpty()) {
            return person;
        }
        PersonRules.Check check = rules.check();
        if (person.roles().contains(Role.ADMINISTRATOR) || person.roles().contains(Role.AUDITOR)) {
            check.refuse("seat", "hidden");
        }
        SeatsToFill.VacantSeat seat = seats.take(named, check);
        return new ListedPerson(
                person.line(),
                person.displayName(),
                person.email(),
                person.roles(),
                Stream.concat(person.errors().stream(), check.errors().stream()).toList(),
                seat);
    }

    private Set<Role> roles(PersonRow row, PersonRules.Check check) {
        Set<Role> roles = EnumSet.noneOf(Role.class);
        for (String written : row.roles()) {
            Role role = roleWords.find(written, Role.class);
            if (role == null) {
                check.refuse("roles", "unknown", written);
            } else {
                roles.add(role);
            }
        }
        return roles;
    }
}
