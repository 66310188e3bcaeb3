package io.aion.ctl.main;

import io.aion.ctl.Env;
import io.aion.ctl.cluster.Kubectl;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Moves {@code -n NAMESPACE} from the arguments into an environment variable. picocli can't handle this option: it may
 * appear anywhere, as with kubectl, and {@code -n 2} after a command means an instance number.
 */
record NamespaceOption(Env env, List<String> remainingArgs) {

    static NamespaceOption extract(Env env, String... args) {
        Map<String, String> variables = new HashMap<>(env.variables());
        List<String> remainingArgs = new ArrayList<>();
        for (int i = 0; i < args.length; i++) {
            String[] nameAndValue = args[i].split("=", 2);
            boolean hasInlineValue = nameAndValue.length == 2;
            // The value follows "=", or is the next argument.
            String value = hasInlineValue ? nameAndValue[1] : i + 1 < args.length ? args[i + 1] : "";
            // As the first argument, -n is always the namespace. Elsewhere, -n with a number selects an instance by
            // that number.
            boolean isNamespace = nameAndValue[0].equals("--namespace")
                    || (nameAndValue[0].equals("-n") && (i == 0 || !value.matches("\\d+")));
            if (isNamespace && value.matches("[a-z0-9][a-z0-9-]*") && !remainingArgs.contains("--")) {
                variables.put(Kubectl.NAMESPACE_VARIABLE, value);
                // Skip the value if it is a separate argument.
                i += hasInlineValue ? 0 : 1;
            } else {
                remainingArgs.add(args[i]);
            }
        }
        return new NamespaceOption(
                new Env(
                        env.in(),
                        env.out(),
                        env.err(),
                        env.inIsTerminal(),
                        env.outIsTerminal(),
                        env.errIsTerminal(),
                        variables,
                        env.clock()),
                remainingArgs);
    }
}
