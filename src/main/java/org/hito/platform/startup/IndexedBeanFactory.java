package org.hito.platform.startup;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.core.ResolvableType;

/**
 * Finds beans by type through an index, once all beans are defined. Spring compares every injected type with every bean,
 * which grows with the square of their number. The index only narrows the candidates; {@code isTypeMatch} still decides.
 */
final class IndexedBeanFactory extends DefaultListableBeanFactory {

    private volatile @Nullable BeanTypeIndex index;

    @Override
    public String[] getBeanNamesForType(@Nullable Class<?> type, boolean includeNonSingletons, boolean allowEagerInit) {
        return type != null && includeNonSingletons && allowEagerInit && isIndexed(type)
                ? find(ResolvableType.forRawClass(type))
                : super.getBeanNamesForType(type, includeNonSingletons, allowEagerInit);
    }

    @Override
    public String[] getBeanNamesForType(ResolvableType type, boolean includeNonSingletons, boolean allowEagerInit) {
        // Spring passes a type without type arguments on to the method above.
        return includeNonSingletons && allowEagerInit && type.hasGenerics() && isIndexed(type.toClass())
                ? find(type)
                : super.getBeanNamesForType(type, includeNonSingletons, allowEagerInit);
    }

    @Override
    public void registerBeanDefinition(String name, BeanDefinition definition) {
        super.registerBeanDefinition(name, definition);
        index = null;
    }

    @Override
    public void removeBeanDefinition(String name) {
        super.removeBeanDefinition(name);
        index = null;
    }

    @Override
    public void registerSingleton(String name, Object singleton) {
        super.registerSingleton(name, singleton);
        index = null;
    }

    /** An instance can have more types than its definition declares, for example if it is a proxy. */
    @Override
    protected void addSingleton(String name, Object singleton) {
        super.addSingleton(name, singleton);
        BeanTypeIndex current = index;
        if (current != null) {
            addTypes(current, name);
        }
    }

    private boolean isIndexed(Class<?> type) {
        return isConfigurationFrozen() && type != Object.class && !type.isArray() && !type.isPrimitive();
    }

    private String[] find(ResolvableType type) {
        List<String> found = new ArrayList<>();
        for (String name : index().candidates(type.toClass())) {
            if (!containsBean(name)) {
                continue;
            }
            if (isTypeMatch(name, type)) {
                found.add(name);
            } else if (isFactoryBean(name) && isTypeMatch(FACTORY_BEAN_PREFIX + name, type)) {
                found.add(FACTORY_BEAN_PREFIX + name);
            }
        }
        return found.toArray(String[]::new);
    }

    private BeanTypeIndex index() {
        BeanTypeIndex current = index;
        if (current == null) {
            List<String> names = new ArrayList<>();
            getBeanNamesIterator().forEachRemaining(names::add);
            names.removeIf(name -> containsBeanDefinition(name)
                    && getMergedLocalBeanDefinition(name).isAbstract());
            current = new BeanTypeIndex(names);
            for (String name : names) {
                addTypes(current, name);
            }
            index = current;
        }
        return current;
    }

    private void addTypes(BeanTypeIndex target, String name) {
        target.add(name, getType(name, false));
        if (isFactoryBean(name)) {
            target.add(name, getType(FACTORY_BEAN_PREFIX + name, false));
        }
    }
}
