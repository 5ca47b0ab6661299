package org.hito.command;

import java.lang.reflect.Method;
import java.util.Arrays;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** Registers the routes of button commands and input commands at start-up. */
@Component
public class CommandRoutes implements SmartInitializingSingleton {

    private final Commands commands;
    private final InputReader inputs;
    private final MessageSource messages;
    private final RequestMappingHandlerMapping mapping;

    CommandRoutes(
            Commands commands,
            InputReader inputs,
            MessageSource messages,
            @Qualifier("requestMappingHandlerMapping") RequestMappingHandlerMapping mapping) {
        this.commands = commands;
        this.inputs = inputs;
        this.messages = messages;
        this.mapping = mapping;
    }

    @Override
    public void afterSingletonsInstantiated() {
        for (CommandDefinition<?, ?> definition : commands.all()) {
            if (definition.command() instanceof ButtonCommand || definition.command() instanceof InputCommand) {
                CommandHandler handler = new InputCommandHandler<>(definition, commands, inputs, messages);
                register(definition.api().method(), definition.api().path(), handler, "api");
                Route page = definition.page();
                if (page != null && !definition.route().customPage()) {
                    register(RequestMethod.POST, page.path(), handler, "page");
                }
            }
        }
    }

    /** Maps a route to the handler's method of that name. */
    public void register(RequestMethod httpMethod, String path, Object handler, String methodName) {
        Method method = Arrays.stream(handler.getClass().getDeclaredMethods())
                .filter(it -> it.getName().equals(methodName))
                .findFirst()
                .orElseThrow();
        mapping.registerMapping(
                RequestMappingInfo.paths(path)
                        .methods(httpMethod)
                        .options(mapping.getBuilderConfiguration())
                        .build(),
                handler,
                method);
    }
}
