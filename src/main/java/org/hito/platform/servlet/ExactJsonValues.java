package org.hito.platform.servlet;

import java.time.LocalDate;
import java.util.Set;
import org.springframework.boot.jackson.autoconfigure.JsonMapperBuilderCustomizer;
import org.springframework.stereotype.Component;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.TreeTraversingParser;

/**
 * Rejects the JSON conversions that would change a value: a fraction to an integer, a number other than 0 or 1 to a
 * boolean, and a number to a date. Trees are exempt, because they hold stored data or answers that a form has validated.
 */
@Component
class ExactJsonValues implements JsonMapperBuilderCustomizer {

    private static final Set<Class<?>> TYPES = Set.of(Integer.class, Long.class, Boolean.class, LocalDate.class);

    @Override
    public void customize(JsonMapper.Builder mapper) {
        mapper.addModule(new SimpleModule("exact-values").setDeserializerModifier(new Modifier()));
    }

    private static final class Modifier extends ValueDeserializerModifier {

        private static final long serialVersionUID = 1L;

        @Override
        public ValueDeserializer<?> modifyDeserializer(
                DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> deserializer) {
            Class<?> type = ClassUtils.resolvePrimitiveIfNecessary(bean.getBeanClass());
            return TYPES.contains(type) ? new Exact(deserializer, type) : deserializer;
        }
    }

    private static final class Exact extends DelegatingDeserializer {

        private final Class<?> type;

        Exact(ValueDeserializer<?> delegate, Class<?> type) {
            super(delegate);
            this.type = type;
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegate) {
            return new Exact(delegate, type);
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) {
            if (parser.currentToken().isNumeric() && !(parser instanceof TreeTraversingParser) && !fits(parser)) {
                return context.reportInputMismatch(type, "The number is no exact %s", type.getSimpleName());
            }
            return super.deserialize(parser, context);
        }

        private boolean fits(JsonParser number) {
            if (type == Boolean.class) {
                return number.getString().equals("0") || number.getString().equals("1");
            }
            return type != LocalDate.class
                    && (number.isExpectedNumberIntToken()
                            || number.getDecimalValue().stripTrailingZeros().scale() <= 0);
        }
    }
}
