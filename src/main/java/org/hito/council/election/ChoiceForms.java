package org.hito.council.election;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.hito.council.body.Body;
import org.hito.council.election.AskToChooseForm.About;
import org.hito.council.election.AskToChooseForm.BallotKind;
import org.hito.council.election.AskToChooseForm.Way;
import org.hito.council.round.roll.ChairCandidates;
import org.hito.council.round.roll.ProjectCandidates;
import org.hito.council.rule.Choice;
import org.hito.council.rule.TieBreak;
import org.hito.council.rule.WinningRule;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Prepares, validates and reads the form of {@link AskToChoose}. */
@Component
class ChoiceForms {

    private final CommunityCalendar calendar;
    private final MessageSource texts;
    private final JsonMapper json;
    private final ChairCandidates candidates;
    private final ProjectCandidates projects;

    ChoiceForms(
            CommunityCalendar calendar,
            MessageSource texts,
            JsonMapper json,
            ChairCandidates candidates,
            ProjectCandidates projects) {
        this.calendar = calendar;
        this.texts = texts;
        this.json = json;
        this.candidates = candidates;
        this.projects = projects;
    }

    FormPrefill prefill(Body body) {
        Locale locale = LocaleContextHolder.getLocale();
        return new FormPrefill(
                json.createObjectNode()
                        .put("way", Way.SESSION.name())
                        .put("places", 1)
                        .put("ballot", BallotKind.OPEN.name()),
                Map.of(
                        "seats",
                        bySeat(body.id()).entrySet().stream()
                                .map(it -> new FormOption(
                                        it.getKey().toString(), it.getValue().name()))
                                .toList(),
                        "sharedProjects",
                        projects.offered(body.id()).stream()
                                .map(it -> new FormOption(String.valueOf(it.project()), it.label(texts, locale)))
                                .toList(),
                        "ways",
                        Arrays.stream(Way.values())
                                .filter(it -> it == Way.SESSION || body.rule().choicesInWriting())
                                .map(it -> new FormOption(
                                        it.name(), texts.getMessage("council.choice.way." + it, null, locale)))
                                .toList(),
                        "ballots",
                        Arrays.stream(BallotKind.values())
                                .filter(it ->
                                        it == BallotKind.OPEN || body.rule().secretBallot())
                                .map(it -> new FormOption(
                                        it.name(), texts.getMessage("council.choice.ballot." + it, null, locale)))
                                .toList()));
    }

    /** The possible candidates for chair, in the order of their seats. */
    private Map<UUID, Choice.Option> bySeat(UUID body) {
        Map<UUID, Choice.Option> options = new LinkedHashMap<>();
        candidates
                .eligible(body)
                .forEach((seat, person) -> options.put(
                        seat.id(),
                        new Choice.Option(
                                ChairCandidates.label(person, seat), null, seat.id(), person.id(), null, null)));
        return options;
    }

    Choice choice(UUID body, AskToChooseForm form) {
        if (form.about() == About.PROJECTS) {
            List<Choice.Option> ticked = projects.offered(body).stream()
                    .filter(it -> listed(form.projects()).contains(String.valueOf(it.project())))
                    .toList();
            return Choice.priorities(ticked, Objects.requireNonNull(form.sum()), form.tie());
        }
        WinningRule by = Objects.requireNonNull(form.by());
        if (form.about() == About.CHAIR) {
            Map<UUID, Choice.Option> options = bySeat(body);
            return new Choice(
                    listed(form.candidates()).stream()
                            .map(UUID::fromString)
                            .map(it -> Objects.requireNonNull(options.get(it)))
                            .toList(),
                    1,
                    by,
                    form.tie(),
                    form.from(),
                    null);
        }
        return new Choice(
                listed(form.options()).stream()
                        .map(it -> Choice.Option.of(it.name().strip(), blankToNull(it.note())))
                        .toList(),
                places(form),
                by,
                form.tie(),
                null,
                null);
    }

    List<FieldError> errors(Answers answers) {
        List<FieldError> errors = new ArrayList<>();
        answers.text("about")
                .map(About::valueOf)
                .ifPresent(it -> errors.addAll(
                        switch (it) {
                            case CHAIR -> chairErrors(answers);
                            case OTHER -> optionErrors(answers);
                            case PROJECTS -> projectErrors(answers);
                        }));
        if (answers.text("ballot").filter(BallotKind.SECRET.name()::equals).isPresent()
                && answers.text("tie").filter(TieBreak.CHAIR.name()::equals).isPresent()) {
            errors.add(FieldError.byRule("tie", "secret"));
        }
        return errors;
    }

    private List<FieldError> chairErrors(Answers answers) {
        List<FieldError> errors = new ArrayList<>();
        if (answers.data().path("candidates").size() < 2) {
            errors.add(new FieldError("candidates", "min", Map.of("kind", "choice", "limit", 2)));
        }
        errors.addAll(answers.notBefore("from", calendar.today().plusDays(1)));
        return errors;
    }

    private static List<FieldError> projectErrors(Answers answers) {
        long ticked = answers.data().path("projects").valueStream().distinct().count();
        if (ticked > Choice.MOST_OPTIONS) {
            return List.of(new FieldError("projects", "max", Map.of("kind", "choice", "limit", Choice.MOST_OPTIONS)));
        }
        return ticked < 2
                ? List.of(new FieldError("projects", "min", Map.of("kind", "choice", "limit", 2)))
                : List.of();
    }

    private static List<FieldError> optionErrors(Answers answers) {
        List<FieldError> errors = new ArrayList<>();
        List<Answers> options = answers.rows("options");
        Set<String> known = new HashSet<>();
        for (int i = 0; i < options.size(); i++) {
            String name = options.get(i).text("name").orElse("").strip().toLowerCase(Locale.ROOT);
            if (!name.isEmpty() && !known.add(name)) {
                errors.add(new FieldError("options[" + i + "].name", "option", Map.of("kind", "twice")));
            }
        }
        int places = answers.data().path("places").asInt(1);
        if (options.size() > Choice.MOST_OPTIONS) {
            errors.add(new FieldError("options", "max", Map.of("kind", "choice", "limit", Choice.MOST_OPTIONS)));
        } else if (options.size() <= places) {
            errors.add(new FieldError("options", "min", Map.of("kind", "choice", "limit", places + 1)));
        }
        return errors;
    }

    private static int places(AskToChooseForm form) {
        return form.places() == null ? 1 : form.places();
    }

    private static <T> List<T> listed(@Nullable List<T> list) {
        return list == null ? List.of() : list;
    }

    private static @Nullable String blankToNull(@Nullable String text) {
        return text == null || text.isBlank() ? null : text.strip();
    }
}
