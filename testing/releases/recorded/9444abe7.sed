# Adapts Probe.java to the names of 0.1.0. Only a new recording of that release needs this file.
/TagRanges/d
s/CommandTree/Commands/
s/LimitTable/Limits/g
s/RuleRefusalException/Refusal/
s/createRule/rule/
s/expectedMachines/machines/
s/readMachineNames/machines/
s/nextDueTime/nextTime/
s/nextDueName/nextName/
s/routes\.destinations/routes.targets/
s/stateChange/noted/
s/ && !coverage.isWarning(spot)//
/import.*ColumnMapping/d
s/, ColumnMapping.of(settings)//
