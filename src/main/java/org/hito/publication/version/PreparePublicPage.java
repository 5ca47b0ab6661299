package org.hito.publication.version;

import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.command.LocksInitiative;
import org.hito.command.Redirect;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.form.FormOption;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.publication.page.PublicMetrics;
import org.hito.publication.page.PublicMetricsCalculator;
import org.hito.publication.page.PublicPage;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The director prepares a new version of the initiative's public page. It is not public until it has been submitted
 * and approved.
 */
@CommandRoute(
        name = "prepare-publication",
        summary = "Prepare a new version of the public page",
        page = "/initiatives/{id}/publications/new",
        api = "POST /api/initiatives/{id}/publications",
        operation = "version_prepare",
        status = HttpStatus.CREATED)
@CommandForm(title = "publication.prepare", lead = "publication.prepare.lead")
@LocksInitiative
public class PreparePublicPage
        implements FormCommand<Initiative, PageVersion>, SubjectLoader<Initiative>, Edit<Initiative> {

    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final PublicMetricsCalculator publicMetricsCalculator;
    private final PublicPagePrefill publicPagePrefill;
    private final MetricChoices choices;
    private final VersionTable table;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final JsonMapper json;

    PreparePublicPage(
            Initiatives initiatives,
            InitiativeAccess access,
            PublicMetricsCalculator publicMetricsCalculator,
            PublicPagePrefill publicPagePrefill,
            MetricChoices choices,
            VersionTable table,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            Clock clock,
            JsonMapper json) {
        this.initiatives = initiatives;
        this.access = access;
        this.publicMetricsCalculator = publicMetricsCalculator;
        this.publicPagePrefill = publicPagePrefill;
        this.choices = choices;
        this.table = table;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.clock = clock;
        this.json = json;
    }

    @Override
    public Initiative find(Target target) {
        return access.visible(target.id("problem.initiative-not-found"));
    }

    @Override
    public String page(Initiative it) {
        return "/initiatives/" + it.id() + "/publications";
    }

    @Override
    public String title(Initiative it) {
        return it.name();
    }

    @Override
    public Permission permission(Initiative it) {
        return access.permission(it, TeamRole.DIRECTOR);
    }

    @Override
    public boolean isStored(Initiative it) {
        return !table.of(it.id()).isEmpty();
    }

    @Override
    public Permission precondition(Initiative it) {
        return initiatives
                .status(it.id())
                .workPermission()
                .unless(
                        table.of(it.id()).stream().anyMatch(one -> one.status() == VersionStatus.TO_APPROVE),
                        () -> new StateConflict("problem.publication-waits"));
    }

    @Override
    public FormPrefill prefill(Initiative it) {
        List<FormOption> figures = choices.of(publicMetricsCalculator.of(it.id()));
        List<FormOption> organisations = publicMetricsCalculator.organisations(it.id()).stream()
                .map(name -> new FormOption(name, name))
                .toList();
        ObjectNode data = table.of(it.id()).stream()
                .findFirst()
                .map(last -> again(last.answers(), figures, organisations))
                .orElseGet(() -> first(it, figures));
        return new FormPrefill(data, Map.of("figures", figures, "organisations", organisations));
    }

    private ObjectNode first(Initiative it, List<FormOption> figures) {
        ObjectNode data = publicPagePrefill.of(it);
        ArrayNode all = data.putArray("figures");
        figures.forEach(figure -> all.add(figure.value()));
        return data;
    }

    /** Prefills the previous answers, without choices that are no longer available. */
    private ObjectNode again(ObjectNode answers, List<FormOption> figures, List<FormOption> organisations) {
        ObjectNode data = answers.deepCopy();
        keep(data, "figures", figures);
        keep(data, "organisations", organisations);
        return data;
    }

    private void keep(ObjectNode data, String field, Collection<FormOption> offered) {
        ArrayNode kept = json.createArrayNode();
        data.path(field).forEach(it -> {
            if (offered.stream().anyMatch(option -> option.value().equals(it.asString()))) {
                kept.add(it);
            }
        });
        data.set(field, kept);
    }

    @Override
    public PageVersion execute(Initiative it, FormInput input) {
        PreparePublicationForm form = input.validate(PreparePublicationForm.class);
        return table.prepare(it.id(), content(it, form), input.data(), currentUser.person(), clock.instant());
    }

    @Override
    public Redirect redirect(Initiative it, PageVersion version, Redirect standard) {
        return standard.to(page(it) + "/" + version.number());
    }

    @Override
    public String location(PageVersion version) {
        return "/api/initiatives/" + version.initiative() + "/publications/" + version.number();
    }

    private PublicPage content(Initiative it, PreparePublicationForm form) {
        PublicMetrics figures = MetricChoices.chosen(
                publicMetricsCalculator.of(it.id()), Objects.requireNonNullElse(form.figures(), List.<String>of()));
        return new PublicPage(
                it.name(),
                it.activityName(),
                it.territory(),
                Objects.requireNonNullElse(form.tagline(), ""),
                form.about(),
                form.next(),
                form.join(),
                form.joinUrl(),
                form.contact(),
                calendar.today(),
                figures,
                Objects.requireNonNullElse(form.organisations(), List.<String>of()));
    }
}
