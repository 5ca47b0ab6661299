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
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.firms.need.Need;
import org.hito.form.FormOption;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.enrolment.Participation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotFound;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.SentForm;
import org.hito.workflow.task.StartForm;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Director and professional record how far a firm has come abroad, and what helped it. */
@Component
public class RecordMarketStep implements StartForm {

    private static final String FORM = "record-market-step";
    private static final String FIRM = "firm";
    private static final String NOTHING = "NOTHING";

    /** What lies between kind and id of what helped. */
    private static final String OF = ":";

    private final StartForms forms;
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
            StartForms forms,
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
        this.forms = forms;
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
    public String formId() {
        return FORM;
    }

    @Override
    public FormPrefill prefill(@Nullable UUID initiative) {
        if (initiative == null) {
            throw new NotFound("problem.initiative-not-found");
        }
        team.mustRecord(initiative);
        List<FormOption> firms = participation.options(initiative);
        if (firms.isEmpty()) {
            throw new StateMoved("problem.no-firm-abroad");
        }
        ObjectNode data =
                json.createObjectNode().put("reachedOn", calendar.today().toString());
        return new FormPrefill(data, Map.of("firms", firms, "markets", markets(), "helped", helped(initiative)));
    }

    /** Countries in the order of the reader's language, without the own one. */
    private static List<FormOption> markets() {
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

    /** @param firm that it begins with; what is none of the initiative is left aside */
    public TaskForms.Handed handed(UUID initiative, @Nullable String firm) {
        TaskForms.Handed handed = forms.handed(FORM, initiative);
        return handed.schema().field(FIRM).stream()
                .flatMap(it -> it.options().stream())
                .filter(it -> it.value().equals(firm))
                .findFirst()
                .map(it -> handed.choosing(FIRM, it))
                .orElse(handed);
    }

    /** What a client sent, which may hold the data of the form and nothing else. */
    @Transactional
    public MarketStep submitted(UUID initiative, SentForm sent) {
        team.mustRecord(initiative);
        return submitted(initiative, forms.data(FORM, sent));
    }

    @Transactional
    public MarketStep submitted(UUID initiative, ObjectNode sent) {
        TaskForms.Handed handed = handed(initiative, null);
        participation.mustTakePart(initiative, Stream.of(sent.path(FIRM).asString("")));
        RecordMarketStepForm form = forms.accept(
                        handed,
                        sent,
                        null,
                        RecordMarketStepForm.class,
                        answers -> answers.notAhead("reachedOn", calendar))
                .form();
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
        trail.record(TrailEntry.of(AuditStream.initiative(initiative), "business.market-step")
                .with("firm", made.firm().name())
                .with("organisation", firm.toString())
                .with("country", made.market())
                .with("market", MarketStep.name(made.market(), new Locale("es")))
                .with("stage", made.stage().name())
                .with("day", made.reachedOn().toString())
                .with("evidence", made.evidence())
                .with("helped", made.help() == null ? null : made.help().name()));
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
