package org.hito.register;

import java.util.Map;
import org.hito.command.CommandRoute;
import org.hito.command.GeneratedCommand;
import org.hito.command.Redirect;
import org.hito.initiative.Initiative;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.support.JdbcUtils;

/** The command that {@link Register#addCommand} generates. It shows a form and adds the entered record to an initiative. */
final class GeneratedAddCommand<T extends Record> extends AddRecord<Initiative, T> implements FormCommand.Generated {

    /** @param summary for the OpenAPI document; the others are message keys */
    record Texts(String summary, String title, String notice) {}

    private final Register<T> register;
    private final CommandForm page;

    private GeneratedAddCommand(Register<T> register, Texts texts) {
        super(register, initiative -> Map.of("initiative", initiative.id()));
        this.register = register;
        this.page = MergedAnnotation.of(CommandForm.class, Map.of("title", texts.title))
                .synthesize();
    }

    static <T extends Record> GeneratedCommand<Initiative, T> of(Register<T> register, Texts texts) {
        String form = register.annullable().formId();
        String list = register.listPath()
                .orElseThrow(() -> new IllegalStateException(form + " needs a record type with listedOn(...)"));
        Map<String, Object> route = Map.of(
                "name",
                form,
                "summary",
                texts.summary,
                "operation",
                JdbcUtils.convertUnderscoreNameToPropertyName(form.replace('-', '_')),
                "page",
                list + "/new",
                "api",
                "POST /api" + list,
                "status",
                HttpStatus.CREATED,
                "back",
                list,
                "notice",
                texts.notice);
        return new GeneratedCommand<>(
                new GeneratedAddCommand<>(register, texts),
                MergedAnnotation.of(CommandRoute.class, route).synthesize(),
                Initiative.class,
                register.record());
    }

    @Override
    public CommandForm page() {
        return page;
    }

    @Override
    public Redirect redirect(Initiative initiative, T added, Redirect standard) {
        return standard.to(register.page(added));
    }
}
