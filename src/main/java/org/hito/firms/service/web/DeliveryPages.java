package org.hito.firms.service.web;

import org.hito.firms.service.ClusterService;
import org.hito.firms.service.DeliverService;
import org.hito.firms.service.ServiceAlreadyGiven;
import org.hito.firms.service.Services;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationFilter;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.sql.PageOf;
import org.hito.workflow.task.command.CommandFormLayout;
import org.hito.workflow.task.command.CommandFormPage;
import org.hito.workflow.task.command.FormCommands;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * The pages for delivering a service to a firm. If an earlier delivery blocks it, the user can request an exception from the
 * council.
 */
@Controller
@RequestMapping("/services/{id}")
class DeliveryPages {

    private static final int FIRMS = 20;

    private final Services services;
    private final DeliverService deliver;
    private final Organisations organisations;
    private final CommandFormPage page;
    private final FormCommands commands;

    DeliveryPages(
            Services services,
            DeliverService deliver,
            Organisations organisations,
            CommandFormPage page,
            FormCommands commands) {
        this.services = services;
        this.deliver = deliver;
        this.organisations = organisations;
        this.page = page;
        this.commands = commands;
    }

    /**
     * Shows the search for the firm first, and then the form.
     *
     * @param q words of its name, or the start of its tax id
     * @param firm the chosen firm
     */
    @TodayOnly
    @GetMapping("/deliver")
    String blank(
            @PathVariable String id,
            @RequestParam(defaultValue = "") String q,
            @RequestParam(required = false) @Nullable String firm,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        ClusterService service = find(id);
        PreparedForm preparedForm = deliver.forFirm(commands.form(DeliverService.class, service.id()), firm);
        if (preparedForm.data().path("firm").asString("").equals(firm)) {
            return page.open(around(service), preparedForm, model);
        }
        model.addAttribute("service", service);
        model.addAttribute("q", q);
        PageOf<Organisation> firms = organisations.page(new OrganisationFilter(q, ActorKind.FIRM), after, FIRMS);
        model.addAttribute("page", firms);
        model.addAttribute("served", deliver.served(service));
        model.addAttribute(
                "outside",
                deliver.outside(
                        service, firms.items().stream().map(Organisation::id).toList()));
        return "firms/choose-firm";
    }

    @PostMapping("/deliver")
    String deliver(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        ClusterService service = find(id);
        PreparedForm preparedForm =
                deliver.forFirm(commands.form(DeliverService.class, service.id()), request.getParameter("firm"));
        String view = page.submit(around(service), preparedForm, request, model, data -> {
            commands.submit(DeliverService.class, service.id(), data);
            flash.addFlashAttribute("notice", "delivery.delivered");
            return "redirect:/services/" + service.id();
        });
        if (model.getAttribute("refused") instanceof ServiceAlreadyGiven) {
            model.addAttribute("beside", "firms/service :: ask");
            model.addAttribute("service", service);
            model.addAttribute("firm", request.getParameter("firm"));
        }
        return view;
    }

    private static CommandFormLayout around(ClusterService service) {
        String path = "/services/" + service.id();
        return new CommandFormLayout(
                "delivery.deliver",
                "delivery.deliver.lead",
                "delivery.deliver.do",
                service.name(),
                path + "/deliver",
                false,
                new CommandFormLayout.Crumb(path + "/deliver", service.name()),
                service.initiative());
    }

    private ClusterService find(String id) {
        return services.get(Ids.of(id, "problem.service-not-found"));
    }
}
