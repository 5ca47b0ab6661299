package org.hito.firms.abroad;

import java.text.Collator;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.Trail;
import org.hito.command.CommandRoute;
import org.hito.command.Target;
import org.hito.firms.need.Need;
import org.hito.form.FormOption;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.enrolment.Participation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentActor;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.CommandForm;
import org.hito.workflow.task.FormCommand;
import org.hito.workflow.task.FormInput;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Records how far a firm has come in a foreign market, and what helped it. */
@CommandRoute(
        name = "record-market-step",
        summary = "Record a firm's progress in a foreign market",
        page = "/initiatives/{id}/markets/new",
        operation = "market_record",
        notice = "business.abroad.recorded",
        api = "POST /api/initiatives/{id}/markets",
        status = HttpStatus.CREATED,
        back = "/initiatives/{id}/markets")
@CommandForm(title = "business.abroad.record")
public class RecordMarketStep implements FormCommand<Initiative, MarketStep> {

    private static final String FIRM = "firm";
    private static final String NOTHING = "NOTHING";

    /** What lies between kind and id of what helped. */
    private static final String OF = ":";

    private final MarketStepTable table;
    private final Participation participation;
    private final ObjectProvider<WhatHelped> helped;
    private final Organisations organisations;
    private final TeamAccess team;
    private final Trail trail;
    private final CurrentActor currentActor;
    private final CommunityCalendar calendar;
    private final MessageSource texts;
    private final JsonMapper json;
    private final Clock clock;

    RecordMarketStep(
            MarketStepTable table,
            Participation participation,
            ObjectProvider<WhatHelped> helped,
            Organisations organisations,
            TeamAccess team,
            Trail trail,
            CurrentActor currentActor,
            CommunityCalendar calendar,
            MessageSource texts,
            JsonMapper json,
            Clock clock) {
        this.table = table;
        this.participation = participation;
        this.helped = helped;
        this.organisations = organisations;
        this.team = team;
        this.trail = trail;
        this.currentActor = currentActor;
        this.calendar = calendar;
        this.texts = texts;
        this.json = json;
        this.clock = clock;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return team.permission(initiative);
    }

    @Override
    public FormPrefill prefill(Initiative initiative) {
        List<FormOption> firms = participation.options(initiative.id());
        if (firms.isEmpty()) {
            throw new StateMoved("problem.no-firm-abroad");
        }
        ObjectNode data =
                json.createObjectNode().put("reachedOn", calendar.today().toString());
        return new FormPrefill(data, Map.of("firms", firms, "markets", markets(), "helped", helped(initiative.id())));
    }

    @Override
    public TaskForms.Handed preselect(TaskForms.Handed form, Initiative initiative, Target target) {
        return form.choosingIfOffered(FIRM, target.parameter(FIRM));
    }

    /** Countries in the order of the reader's language, without the own one. */
    static List<FormOption> markets() {
        Locale reader = LocaleContextHolder.getLocale();
        return Stream.of(Locale.getISOCountries())
                .filter(it -> !it.equals("CO"))
                .map(it -> new FormOption(it, MarketStep.name(it, reader)))
                .sorted(Comparator.comparing(FormOption::label, Collator.getInstance(reader)))
                .toList();
    }

    private List<FormOption> helped(UUID initiative) {
        List<FormOption> options = new ArrayList<>();
        helped.orderedStream().forEach(kind -> kind.of(initiative).stream()
                .map(it -> new FormOption(
                        kind.kind() + OF + it.id(), text("WhatHelped." + kind.kind()) + ": " + it.name()))
                .forEach(options::add));
        options.add(new FormOption(NOTHING, text("WhatHelped." + NOTHING)));
        return options;
    }

    @Override
    public MarketStep execute(Initiative subject, FormInput input) {
        UUID initiative = subject.id();
        participation.mustTakePart(initiative, Stream.of(input.raw().path(FIRM).asString("")));
        RecordMarketStepForm form =
                input.validate(RecordMarketStepForm.class, answers -> answers.notAhead("reachedOn", calendar));
        UUID firm = UUID.fromString(form.firm());
        MarketStep made = new MarketStep(
                UUID.randomUUID(),
                initiative,
                new Need.Firm(firm, organisations.name(firm)),
                form.market(),
                form.stage(),
                form.reachedOn(),
                form.evidence().strip(),
                help(initiative, form.helped()),
                currentActor.person(),
                clock.instant());
        table.add(made);
        trail.record(MarketStepRecords.TYPE.entry(MarketStepRecords.RECORDED, made));
        return made;
    }

    private MarketStep.@Nullable Help help(UUID initiative, String chosen) {
        return helped.orderedStream()
                .filter(it -> chosen.startsWith(it.kind() + OF))
                .flatMap(kind -> kind.of(initiative).stream()
                        .filter(it -> chosen.endsWith(it.id().toString()))
                        .map(it -> new MarketStep.Help(kind.kind(), it.id(), it.name())))
                .findFirst()
                .orElse(null);
    }

    private String text(String key) {
        return texts.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}
