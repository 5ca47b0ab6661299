package org.hito.firms.commitment;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.firms.commitment.CommitmentWithResult.Result;
import org.hito.initiative.Initiatives;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationProfileSource;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.i18n.DateFormatter;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Shows an organisation's commitments and their results on its page. */
@Component
@Order(2)
class CommitmentsOfOrganisation implements OrganisationProfileSource {

    private final Commitments commitments;
    private final Initiatives initiatives;
    private final Amounts amounts;
    private final DateFormatter dateFormatter;
    private final MessageSource messages;

    CommitmentsOfOrganisation(
            Commitments commitments,
            Initiatives initiatives,
            Amounts amounts,
            DateFormatter dateFormatter,
            MessageSource messages) {
        this.commitments = commitments;
        this.initiatives = initiatives;
        this.amounts = amounts;
        this.dateFormatter = dateFormatter;
        this.messages = messages;
    }

    @Override
    public Optional<Section> about(Organisation organisation) {
        return section(
                commitments.ofOrganisation(organisation.id()),
                it -> line(it, note(it, true), "/initiatives/" + it.initiative() + "/commitments"));
    }

    /** The organisation's own view omits the team's notes. */
    @Override
    public Optional<Section> selfServiceSection(Organisation organisation) {
        return section(commitments.allOfOrganisation(organisation.id()), it -> line(it, note(it, false), null));
    }

    private Optional<Section> section(List<CommitmentWithResult> all, Function<CommitmentWithResult, Line> line) {
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(new Section(
                        Topic.GAVE,
                        text("actor.commitments"),
                        null,
                        all.stream().map(line).toList(),
                        List.of(counted(all))));
    }

    /** Shows how many were kept once any has a result; until then, their number. */
    private Figure counted(List<CommitmentWithResult> all) {
        long kept = all.stream()
                .filter(it -> it.standing() == CommitmentStatus.KEPT)
                .count();
        return all.stream().allMatch(it -> it.result() == null)
                ? new Figure(String.valueOf(all.size()), text("commitment.number", all.size()))
                : new Figure(kept + "/" + all.size(), text("commitment.kept.number"));
    }

    private static Line line(CommitmentWithResult it, String note, @Nullable String path) {
        return new Line(
                it.commitment().description(),
                note,
                it.standing().name(),
                path,
                it.commitment().until());
    }

    private String note(CommitmentWithResult it, boolean includeText) {
        Stream<String> promised = Stream.of(
                initiatives.get(it.initiative()).name(),
                text("CommitmentKind." + it.commitment().kind()),
                it.commitment().until() == null
                        ? ""
                        : text(
                                "commitment.until",
                                dateFormatter.day(it.commitment().until())));
        Result result = it.result();
        Stream<String> became = result == null
                ? Stream.empty()
                : Stream.of(
                        result.hours() == null ? "" : text("commitment.hours", result.hours()),
                        result.amount() == null
                                ? ""
                                : amounts.of(
                                        result.amount(),
                                        Objects.requireNonNullElse(
                                                it.commitment().currency(), "COP")),
                        includeText ? Objects.requireNonNullElse(result.words(), "") : "");
        return Stream.concat(promised, became).filter(part -> !part.isEmpty()).collect(Collectors.joining(" · "));
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
