package org.hito.register;

import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.oas.models.parameters.PathParameter;
import io.swagger.v3.oas.models.parameters.QueryParameter;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.responses.ApiResponses;
import java.lang.reflect.Type;
import java.util.Locale;
import org.hito.platform.openapi.ApiConventions;
import org.hito.platform.sql.PageOf;
import org.springdoc.core.customizers.OpenApiLocaleCustomizer;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.ResolvableType;
import org.springframework.stereotype.Component;

/** Adds the routes of {@link RegisterApi} to the OpenAPI document, because Springdoc sees only controllers. */
@Component
class RegisterOperations implements OpenApiLocaleCustomizer {

    private final ObjectProvider<Register<?>> registers;

    RegisterOperations(ObjectProvider<Register<?>> registers) {
        this.registers = registers;
    }

    @Override
    public void customise(OpenAPI document, Locale locale) {
        registers.forEach(register -> register.api().ifPresent(api -> describe(register, api, document)));
    }

    private static void describe(Register<?> register, Register.Api api, OpenAPI document) {
        Type page = ResolvableType.forClassWithGenerics(PageOf.class, register.record())
                .getType();
        add(register, register.listPath().orElseThrow(), page, document)
                .operationId(api.prefix() + "_all")
                .summary(api.summary())
                .addParametersItem(query("q", new StringSchema()._default("")))
                .addParametersItem(query("after", new StringSchema()))
                .addParametersItem(query("limit", new IntegerSchema()));
        register.ownPage()
                .ifPresent(path -> add(register, path, register.record(), document)
                        .operationId(api.prefix() + "_one")
                        .summary("Read one " + register.annullable().type().replace('-', ' ')));
    }

    private static Operation add(Register<?> register, String path, Type response, OpenAPI document) {
        Operation operation = new Operation()
                .addTagsItem(ApiConventions.tag(register.record()))
                .addParametersItem(new PathParameter().name("id").schema(new StringSchema()))
                .responses(new ApiResponses()
                        .addApiResponse(
                                "200",
                                new ApiResponse().description("OK").content(ApiConventions.json(response, document))));
        ApiConventions.addErrorResponses(operation, false);
        document.getPaths().computeIfAbsent("/api" + path, it -> new PathItem()).get(operation);
        return operation;
    }

    private static Parameter query(String name, Schema<?> schema) {
        return new QueryParameter().name(name).required(false).schema(schema);
    }
}
