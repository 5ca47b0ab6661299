package org.hito.workflow.task.command;

import org.hito.command.CommandDefinition;
import org.hito.command.CommandHandler;
import org.hito.command.CommandRoutes;
import org.hito.command.Commands;
import org.hito.command.Route;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.RequestMethod;

/** Registers the routes of form commands at start-up. */
@Component
class FormCommandRoutes implements SmartInitializingSingleton {

    private final Commands commands;
    private final CommandRoutes routes;
    private final FormCommands forms;
    private final CommandFormPage pages;
    private final MessageSource messages;

    FormCommandRoutes(
            Commands commands,
            CommandRoutes routes,
            FormCommands forms,
            CommandFormPage pages,
            MessageSource messages) {
        this.commands = commands;
        this.routes = routes;
        this.forms = forms;
        this.pages = pages;
        this.messages = messages;
    }

    @Override
    public void afterSingletonsInstantiated() {
        commands.all().stream()
                .filter(it -> it.command() instanceof FormCommand)
                .forEach(this::register);
    }

    private void register(CommandDefinition<?, ?> definition) {
        CommandForm form = FormCommands.page(definition);
        CommandHandler handler = new FormCommandHandler<>(definition, forms, pages, messages);
        routes.register(definition.api().method(), definition.api().path(), handler, "api");
        Route page = definition.page();
        if (page != null && !definition.route().customPage()) {
            routes.register(RequestMethod.GET, page.path(), handler, "show");
            routes.register(RequestMethod.POST, page.path(), handler, "submit");
            if (form.branching()) {
                routes.register(RequestMethod.POST, page.path() + "/fields", handler, "fields");
            }
        }
    }
}
