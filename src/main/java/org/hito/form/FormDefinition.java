package org.hito.form;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Describes {@link FormSchema#json} in the OpenAPI document. The API returns that JSON itself, so this record has no instances. */
@Schema(description = "A Camunda form. It can have further attributes that only affect its appearance.")
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FormDefinition(String id, @Nullable String title, List<FormComponent> components) {

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record FormComponent(
            @Schema(
                    allowableValues = {
                        "textfield",
                        "textarea",
                        "number",
                        "datetime",
                        "select",
                        "radio",
                        "checkbox",
                        "checklist",
                        "taglist",
                        "filepicker",
                        "group",
                        "dynamiclist",
                        "text",
                        "separator"
                    })
            String type,

            @Nullable String id,

            @Schema(description = "The key of this field's answer in data") @Nullable
            String key,

            @Schema(description = "The key of a group's or list's answers in data") @Nullable
            String path,

            @Nullable String label,
            @Nullable String dateLabel,
            @Nullable String description,

            @Schema(description = "The Markdown of a text view") @Nullable
            String text,

            @Schema(description = "Leave read-only fields out of a submission") @Nullable
            Boolean readonly,

            @Nullable Object defaultValue,

            @Schema(description = "The options of a choice, the most favourable first") @Nullable
            List<FormOption> values,

            @Nullable FormValidation validate,
            @Nullable FormCondition conditional,

            @Schema(description = "Whether a date must be today or later") @Nullable
            Boolean disallowPassedDates,

            @Nullable Integer decimalDigits,

            @Schema(description = "The accepted file extensions, separated by commas") @Nullable
            String accept,

            @Nullable Boolean multiple,
            @Nullable Boolean allowAddRemove,
            @Nullable Integer defaultRepetitions,

            @Schema(description = "Custom properties, such as an example that matches the pattern") @Nullable
            Map<String, String> properties,

            @Schema(description = "The fields of a group, or of each row of a list") @Nullable
            List<FormComponent> components) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record FormValidation(
            @Nullable Boolean required,
            @Nullable Integer minLength,
            @Nullable Integer maxLength,
            @Nullable BigDecimal min,
            @Nullable BigDecimal max,

            @Schema(description = "A regular expression in RE2 syntax") @Nullable
            String pattern,

            @Schema(description = "The message for a text that does not match the pattern") @Nullable
            String patternErrorMessage,

            @Nullable String validationType) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record FormCondition(
            @Schema(description = "A FEEL expression that hides the field when it is true") @Nullable
            String hide) {}
}
