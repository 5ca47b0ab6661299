package org.hito.register;

import org.hito.command.CommandRoutes;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.RequestMethod;

/** Adds the generated GET routes of every {@link Register} (a declared record type) to Spring MVC at startup. */
@Component
class RegisterRoutes implements SmartInitializingSingleton {

    private final ObjectProvider<Register<?>> registers;
    private final RegisterPages.Services services;
    private final CommandRoutes routes;

    RegisterRoutes(ObjectProvider<Register<?>> registers, RegisterPages.Services services, CommandRoutes routes) {
        this.registers = registers;
        this.services = services;
        this.routes = routes;
    }

    @Override
    public void afterSingletonsInstantiated() {
        for (Register<?> register : registers) {
            register.texts().ifPresent(texts -> map(register, "", new RegisterPages<>(register, texts, services)));
            register.api().ifPresent(api -> map(register, "/api", new RegisterApi<>(register)));
        }
    }

    private void map(Register<?> register, String prefix, Object handler) {
        String list = register.listPath()
                .orElseThrow(() -> new IllegalStateException("The pages and the API of "
                        + register.record().getSimpleName() + " need a record type with listedOn(...)"));
        routes.register(RequestMethod.GET, prefix + list, handler, "list");
        register.ownPage().ifPresent(it -> routes.register(RequestMethod.GET, prefix + it, handler, "one"));
    }
}
