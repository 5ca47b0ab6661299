package org.hito.firms.market;

import java.text.Collator;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.command.CommandRoute;
import org.hito.command.Target;
import org.hito.firms.FirmCandidates;
import org.hito.form.FormOption;
import org.hito.initiative.Initiative;
import org.hito.organisation.enrolment.Participation;
import org.hito.platform.Permission;
import org.hito.register.AddRecord;
import org.hito.register.Register;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpStatus;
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
public class RecordMarketStep extends AddRecord<Initiative, MarketStep> {

    private static final String FIRM = "firm";
    private static final String NOTHING = "NOTHING";

    /** Separates the kind from the id in an option of the field for what helped. */
    private static final String OF = ":";

    private final Participation participation;
    private final ObjectProvider<ExportSupportSource> exportSupportSource;
    private final MessageSource texts;
    private final Clock clock;

    RecordMarketStep(
            Register<MarketStep> steps,
            Participation participation,
            ObjectProvider<ExportSupportSource> exportSupportSource,
            MessageSource texts,
            Clock clock) {
        super(steps, initiative -> Map.of("initiative", initiative.id()));
        this.participation = participation;
        this.exportSupportSource = exportSupportSource;
        this.texts = texts;
        this.clock = clock;
    }

    /** Not a precondition, because a request that names a firm is told why that firm does not take part. */
    public Permission hasCandidates(UUID initiative) {
        return candidates(participation.options(initiative)).permission();
    }

    private static FirmCandidates candidates(List<FormOption> firms) {
        return FirmCandidates.of(firms, "problem.no-firm-abroad");
    }

    @Override
    public FormPrefill prefill(Initiative initiative) {
        FormPrefill standard = super.prefill(initiative);
        candidates(standard.options().getOrDefault("firms", List.of())).requireAny();
        Map<String, List<FormOption>> options = new HashMap<>(standard.options());
        options.put("helped", supportOptions(initiative.id()));
        return new FormPrefill(standard.data(), options);
    }

    @Override
    public TaskForms.PreparedForm preselect(TaskForms.PreparedForm form, Initiative initiative, Target target) {
        return form.choosingIfOffered(FIRM, target.parameter(FIRM));
    }

    /** Returns all countries except Colombia, sorted in the user's language. */
    static List<FormOption> markets() {
        Locale reader = LocaleContextHolder.getLocale();
        return Stream.of(Locale.getISOCountries())
                .filter(it -> !it.equals("CO"))
                .map(it -> new FormOption(it, MarketStep.name(it, reader)))
                .sorted(Comparator.comparing(FormOption::label, Collator.getInstance(reader)))
                .toList();
    }

    private List<FormOption> supportOptions(UUID initiative) {
        List<FormOption> options = new ArrayList<>();
        exportSupportSource
                .orderedStream()
                .forEach(kind -> kind.of(initiative).stream()
                        .map(it -> new FormOption(
                                kind.kind() + OF + it.id(), text("WhatHelped." + kind.kind()) + ": " + it.name()))
                        .forEach(options::add));
        options.add(new FormOption(NOTHING, text("WhatHelped." + NOTHING)));
        return options;
    }

    @Override
    public MarketStep execute(Initiative initiative, FormInput input) {
        participation.mustTakePart(
                initiative.id(), Stream.of(input.raw().path(FIRM).asString("")));
        return super.execute(initiative, input);
    }

    @Override
    protected void complete(ObjectNode columns, Initiative initiative, FormInput input) {
        columns.put("at", clock.instant().toString());
        MarketStep.Help help = help(initiative.id(), input.data().path("helped").asString());
        if (help != null) {
            columns.put("help_kind", help.kind())
                    .put("help_id", help.id().toString())
                    .put("help_name", help.name());
        }
    }

    private MarketStep.@Nullable Help help(UUID initiative, String chosen) {
        return exportSupportSource
                .orderedStream()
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
